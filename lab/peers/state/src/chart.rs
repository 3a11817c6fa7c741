//! The figures as a bar chart.

use crate::figures::Figures;

const LEFT: f64 = 210.0;
const WIDTH: f64 = 360.0;

/// One panel for each figure that has several systems, with a linear scale of its own. The colours
/// are Okabe and Ito's, and the bar of a lower bound is pale.
pub fn draw(figures: &Figures) -> String {
    let (mut body, mut y) = (String::new(), 0);
    for (figure, values) in figures.values.iter().filter(|(_, values)| values.len() > 1) {
        y += 26;
        body +=
            &format!("<text x=\"12\" y=\"{y}\" font-weight=\"bold\">{}</text>\n", figure.title());
        let most = values.iter().map(|(_, value)| value.number()).fold(f64::MIN_POSITIVE, f64::max);
        for &(system, value) in values {
            y += 19;
            let width = (WIDTH * value.number() / most).max(1.0);
            let colour = if system.chitchat.is_none() { "#0072b2" } else { "#e69f00" };
            let (name, opacity) = (system.name, if value.is_exact() { 1.0 } else { 0.4 });
            body +=
                &format!("<text x=\"{}\" y=\"{y}\" text-anchor=\"end\">{name}</text>", LEFT - 8.0);
            body += &format!(
                "<rect x=\"{LEFT}\" y=\"{}\" width=\"{width:.1}\" height=\"14\" fill=\"{colour}\" \
                 opacity=\"{opacity}\"/>",
                y - 12
            );
            let text = figure.show(value).replace('>', "&gt;");
            body += &format!("<text x=\"{:.1}\" y=\"{y}\">{text}</text>\n", LEFT + width + 6.0);
        }
        y += 4;
    }
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"740\" height=\"{}\" \
         font-family=\"sans-serif\" font-size=\"13\">\n<title>Key/value state in gossip and \
         chitchat. Shorter bars are better.</title>\n<rect width=\"100%\" height=\"100%\" \
         fill=\"white\"/>\n{body}</svg>\n",
        y + 12
    )
}
