//! `report.html` in a real browser.

use browser::Browser;

use crate::accuracy::{accuracy, write_trace};

/// A file name that would run a script, or end the data, if it were taken for markup.
#[cfg(unix)]
const NAME: &str = "<img src=x onerror=alert(1)><!--<script>&amp;";
#[cfg(not(unix))]
const NAME: &str = "&amp;";

/// Moves the slider to a timeout. Returns what is shown for the fixed timeout, and the number of
/// its marks.
fn move_timeout(browser: &Browser, timeout: &str) -> (String, u64) {
    let found = browser.run(&format!(
        "const slider = document.getElementById('timeout')
         for (let step = 0; step <= slider.max && slider.ariaValueText != '{timeout}'; step++) {{
           slider.value = step
           slider.dispatchEvent(new Event('input'))
         }}
         slider.dispatchEvent(new Event('change'))
         const fixed = selector => [...document.querySelectorAll(selector)].find(it => it.textContent.startsWith('fixed'))
         return [fixed('#readout tr').innerText.trim(), fixed('.lane').querySelectorAll('.mark').length]"
    ));
    (found[0].as_str().unwrap().to_owned(), found[1].as_u64().unwrap())
}

/// Opens the present address afresh.
fn reopen(browser: &Browser) {
    let address = browser.run("return location.href");
    browser.open("about:blank");
    browser.open(address.as_str().unwrap());
}

fn choose_recording(browser: &Browser, place: usize) {
    let _ = browser.run(&format!(
        "const select = document.querySelector('select')
         select.selectedIndex = {place}
         select.dispatchEvent(new Event('change'))"
    ));
}

#[test]
fn the_page_shows_what_a_setting_does() {
    let Some(browser) = Browser::start() else { return };
    let directory = tempfile::tempdir().unwrap();
    let files =
        [format!("{NAME}.csv"), "second.csv".into()].map(|name| directory.path().join(name));
    files.iter().for_each(|file| write_trace(file));
    let [first, second] = files.each_ref().map(|file| file.to_str().unwrap());
    let out = directory.path().to_str().unwrap();
    let options = ["--quick", "--detectors", "ours,ours-recommended,fixed,cassandra", "--out", out];
    let output = accuracy(&[&options[..], &["--trace", first, "--trace", second]].concat());
    assert!(output.status.success(), "{output:?}");
    browser.open(&format!("file://{out}/report.html"));

    let told = String::from_utf8_lossy(&output.stdout);
    assert_eq!(told.lines().filter(|line| line.starts_with("second ")).count(), 1, "{told}");
    assert!(!told.contains("For the detector"), "{told}");

    let chosen = "return document.querySelector('select').value";
    assert_eq!(browser.run(chosen), "all 2 recordings");
    browser.wait_until("document.getElementById('readout').innerText.includes('fixed timeout')");
    assert_eq!(browser.run("return document.body.innerText.includes('pass a log')"), false);
    // The steps and the last column both have the fixed timeout of exactly each length of φ.
    let is_like_for_like = "const { detectors, stops } = views[0].chart
        const [ours, fixed] = detectors
        return stops.at(-1).timeout < 100 && ours.points.length > 0 && ours.points.every(({ timeout, ofFixed }) =>
          fixed.points.some(it => it.timeout == timeout && it.cells[3] == ofFixed))";
    assert_eq!(browser.run(is_like_for_like), true);
    let colours = || {
        browser.run(
            "return [...document.querySelectorAll('.detector')]
               .map(it => it.querySelector('title').textContent + it.style.cssText).join()",
        )
    };
    let of_all = colours();
    choose_recording(&browser, 1);
    assert_eq!(browser.run(chosen), NAME);
    assert_eq!(colours(), of_all);
    assert_eq!(browser.run("return document.images.length"), 0);
    assert_eq!(browser.run("return performance.getEntriesByType('resource').length"), 0);

    browser.resize(1300, 900);
    for id in ["curves", "readout", "measurement"] {
        browser.wait_until(&format!(
            "document.getElementById('{id}').getBoundingClientRect().bottom < 900"
        ));
    }

    let opens_at_the_advice = "(() => {
        const [name, timeout, , mistakes] = [...document.querySelector('.marked').cells].map(it => it.textContent)
        return [...document.querySelectorAll('#readout tr')].some(it => it.textContent.startsWith(name + timeout + mistakes))
      })()";
    browser.wait_until(opens_at_the_advice);

    // Every fiftieth heartbeat is 80 ms late: 96 in the judged eight minutes.
    let readout = "fixed timeout\t150 ms\t96 (720 an hour)";
    assert_eq!(move_timeout(&browser, "150 ms"), (readout.into(), 96));
    let address = browser.run("return location.href");
    browser.open("about:blank");
    browser.open(address.as_str().unwrap());
    assert_eq!(browser.run(chosen), NAME);
    browser.wait_until("document.getElementById('timeout').ariaValueText == '150 ms'");
    browser.open("about:blank");
    browser.open(&address.as_str().unwrap().replace("timeout=0.15", "timeout=0.1501"));
    browser.wait_until("document.getElementById('timeout').ariaValueText == '150 ms'");
    assert_eq!(browser.run("return location.href"), address);
    let line = "return document.querySelector('.chosen').getAttribute('x1')";
    let before = browser.run(line);
    assert_eq!(move_timeout(&browser, "500 ms"), ("fixed timeout\t500 ms\tnone *".into(), 0));
    assert_ne!(browser.run(line), before);

    browser.wait_until("document.getElementById('timeline').textContent.includes('warm-up')");

    let settings = || {
        browser
            .run("return document.getElementById('settings').innerText")
            .as_str()
            .unwrap()
            .to_owned()
    };
    let advised = settings();
    assert!(
        advised.contains("recommended(Duration::from_millis(100));\nlet threshold = 5.0;"),
        "{advised}"
    );
    for (slider, wanted) in [
        ("#threshold", "(100));\nlet threshold = 4.5;"),
        ("#limit", "(30));\nlet threshold = 4.5;"),
    ] {
        let _ = browser.run(&format!(
            "const slider = document.querySelector('{slider}')
             slider.stepDown()
             slider.dispatchEvent(new Event('input', {{ bubbles: true }}))
             slider.dispatchEvent(new Event('change', {{ bubbles: true }}))"
        ));
        reopen(&browser);
        assert!(settings().contains(wanted), "{}", settings());
    }
    let _ = browser.run("document.getElementById('reset').click()");
    assert_eq!(settings(), advised);

    let shown = || {
        browser.run(
            "const count = selector => document.querySelectorAll(selector).length
             return [count('#readout tr'), count('.lane'), count('.detector')].join()",
        )
    };
    move_timeout(&browser, "5.00 s");
    assert_eq!(shown(), "3,3,3");
    let _ = browser.run("document.querySelector('#choices label:last-child').click()");
    assert_eq!(shown(), "4,4,4");
    reopen(&browser);
    assert_eq!(shown(), "4,4,4", "the address has the choice of detectors");
    choose_recording(&browser, 2);
    move_timeout(&browser, "5.00 s");
    assert_eq!(shown(), "4,4,4", "the choice of detectors outlasts that of a recording");

    browser.open(&format!("file://{out}/1-per-link.svg"));
    browser.go_back();
    browser.wait_until(
        "document.querySelector('select')
         && (document.querySelector('select').selectedIndex == 0) == document.getElementById('of-one').hidden",
    );

    for width in [1_100, 1_190, 390] {
        browser.resize(width, 800);
        for place in [0, 1] {
            choose_recording(&browser, place);
            browser.wait_until(&format!("document.documentElement.scrollWidth <= {width}"));
        }
    }
    for dark in [false, true] {
        browser.prefer_dark(dark);
        let (contrast, text) = browser.lowest_contrast();
        assert!(contrast >= 4.5, "{text} has a contrast of {contrast}");
    }
    assert_eq!(browser.complaints(), Vec::<String>::new());
}

#[test]
fn the_log_of_a_server_gets_one_table_and_one_chart() {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join(format!("{NAME}.csv"));
    let mut text = String::from("time_s,client\n");
    for ms in (0..200_000).step_by(5).filter(|ms| ms % 4_985 > 0) {
        text += &format!("{}.{:03},{}\n", ms / 1_000, ms % 1_000, ms % 2_000 / 5);
    }
    std::fs::write(&file, text).unwrap();
    let (file, out) = (file.to_str().unwrap(), directory.path().to_str().unwrap());
    let output = accuracy(&["--trace", file, "--timeout-max", "15s", "--out", out]);
    let told = String::from_utf8_lossy(&output.stdout);
    for wanted in [
        "from 400 clients",
        "→ fixed timeout (advised)",
        "let timeout = Duration::from_millis(5100);",
    ] {
        assert!(told.contains(wanted), "{wanted}: {output:?}");
    }

    let Some(browser) = Browser::start() else { return };
    browser.open(&format!("file://{out}/report.html"));
    assert_eq!(browser.run("return document.images.length"), 0);
    browser.wait_until("document.querySelector('#lead strong').innerText.startsWith('Use a fixed timeout of 5.10 s')");
    let count = |name| browser.run(&format!("return document.querySelectorAll('{name}').length"));
    assert_eq!([".curve", ".point", ".advice"].map(count), [1, 5, 1]);
    assert!(count(".tick").as_u64().unwrap() > 1);
    browser.wait_until(
        "(({ cx, cy }) => document.querySelector('.curve')
            .isPointInStroke(new DOMPoint(cx.baseVal.value, cy.baseVal.value)))
         (document.querySelector('.advice'))",
    );
    browser.resize(390, 800);
    browser.wait_until("document.documentElement.scrollWidth <= 390");
    assert_eq!(browser.complaints(), Vec::<String>::new());
}
