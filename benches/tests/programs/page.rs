//! `report.html` in a real browser.

use browser::Browser;

use crate::accuracy::{accuracy, write_trace};

/// A file name that would run a script, or end the data, if it were taken for markup.
#[cfg(unix)]
const NAME: &str = "<img src=x onerror=alert(1)><!--<script>&amp;";
#[cfg(not(unix))]
const NAME: &str = "&amp;";

/// The row of a detector's slider.
fn row(label: &str) -> String {
    format!("document.querySelector('input[aria-label=\"{label}\"]').closest('tr')")
}

/// Moves the slider of the fixed timeout. Returns the row's text, and the number of its marks.
fn move_timeout(browser: &Browser, position: &str) -> (String, u64) {
    let row = row("fixed timeout");
    let found = browser.run(&format!(
        "const slider = {row}.querySelector('input')
         slider.value = {position}
         slider.dispatchEvent(new Event('input'))
         const lane = [...document.querySelectorAll('.lane')].find(l => l.textContent == 'fixed timeout')
         return [{row}.innerText, lane.querySelectorAll('.mark').length]"
    ));
    (found[0].as_str().unwrap().to_owned(), found[1].as_u64().unwrap())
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
    let options = ["--quick", "--detectors", "ours,cassandra", "--out", out];
    let output = accuracy(&[&options[..], &["--trace", first, "--trace", second]].concat());
    assert!(output.status.success(), "{output:?}");
    browser.open(&format!("file://{out}/report.html"));

    assert_eq!(browser.run("return document.querySelector('option').textContent"), NAME);
    assert_eq!(browser.run("return document.images.length"), 0);
    assert_eq!(browser.run("return performance.getEntriesByType('resource').length"), 0);

    browser.resize(1300, 900);
    for id in ["curves", "measurement"] {
        browser.wait_until(&format!(
            "document.getElementById('{id}').getBoundingClientRect().bottom < 900"
        ));
    }

    let texts = |selector: &str| {
        browser.run(&format!(
            "const names = [...document.querySelectorAll('{selector}')].map(it => it.textContent)
             return [...new Set(names.map(name => name.replace(/ [0-9.]+| †/g, '')))].sort().join()"
        ))
    };
    assert_eq!(texts("#legend span"), "fixed timeout,φ,φ (advised)");
    assert_eq!(texts("#measurement td:first-child"), texts("#legend span"));
    assert_eq!(texts(".marked td:first-child"), "φ (advised)");

    // Every fiftieth heartbeat is 80 ms late: 96 in the judged eight minutes.
    let (text, marks) = move_timeout(&browser, "5");
    assert!(text.contains("150 ms") && text.contains("720 (96)"), "{text}");
    assert_eq!(marks, 96);
    let (text, marks) = move_timeout(&browser, "slider.max");
    assert!(text.contains("5 s") && text.contains("0 (0)"), "{text}");
    assert_eq!(marks, 0);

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
        ("#detectors input", "(30));\nlet threshold = 4.0;"),
    ] {
        let _ = browser.run(&format!(
            "const slider = document.querySelector('{slider}')
             slider.stepDown()
             slider.dispatchEvent(new Event('input', {{ bubbles: true }}))"
        ));
        assert!(settings().contains(wanted), "{}", settings());
    }
    let _ = browser.run("document.getElementById('reset').click()");
    assert_eq!(settings(), advised);

    let shown = || {
        let row = row("φ as Cassandra");
        browser.run(&format!(
            "const count = selector => document.querySelectorAll(selector).length
             return [{row}.checkVisibility(), count('.lane'), count('.curve')].join()"
        ))
    };
    assert_eq!(shown(), "false,3,3");
    let _ = browser.run("document.querySelector('#choices label:last-child').click()");
    assert_eq!(shown(), "true,4,4");
    let _ = browser.run(
        "const select = document.querySelector('select')
         select.selectedIndex = 1
         select.dispatchEvent(new Event('change'))",
    );
    assert_eq!(shown(), "true,4,4", "the choice of detectors outlasts that of a recording");

    browser.resize(390, 800);
    browser.wait_until("document.documentElement.scrollWidth <= 390");
    for dark in [false, true] {
        browser.prefer_dark(dark);
        let (contrast, text) = browser.lowest_contrast();
        assert!(contrast >= 4.5, "{text} has a contrast of {contrast}");
    }
    assert_eq!(browser.complaints(), Vec::<String>::new());
}

#[test]
fn the_log_of_a_server_gets_one_table_and_two_curves() {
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
        "let timeout = Duration::from_millis(4600);",
    ] {
        assert!(told.contains(wanted), "{wanted}: {output:?}");
    }

    let Some(browser) = Browser::start() else { return };
    browser.open(&format!("file://{out}/report.html"));
    assert_eq!(browser.run("return document.images.length"), 0);
    assert_eq!(browser.run("return document.querySelectorAll('.curve').length"), 2);
    let points = "[...document.querySelectorAll('.curve')].flatMap(it => [...it.points]).length";
    browser.wait_until(&format!("{points} == document.querySelectorAll('tbody tr').length"));
    browser.resize(390, 800);
    browser.wait_until("document.documentElement.scrollWidth <= 390");
    assert_eq!(browser.complaints(), Vec::<String>::new());
}
