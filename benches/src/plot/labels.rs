//! Places the name of each line of a chart beside that line, where it covers nothing.

/// A point in pixels. `y` grows downwards.
pub type Pixel = (f64, f64);

/// A rectangle in pixels.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Rectangle {
    /// The top left corner.
    pub from: Pixel,
    /// The bottom right corner.
    pub to: Pixel,
}

impl Rectangle {
    fn contains(&self, (x, y): Pixel, margin: f64) -> bool {
        (self.from.0 - margin..=self.to.0 + margin).contains(&x)
            && (self.from.1 - margin..=self.to.1 + margin).contains(&y)
    }

    fn overlaps(&self, other: &Self) -> bool {
        self.from.0 < other.to.0 + MARGIN
            && other.from.0 < self.to.0 + MARGIN
            && self.from.1 < other.to.1 + MARGIN
            && other.from.1 < self.to.1 + MARGIN
    }
}

/// Where a name stands, and the stroke that connects it with its line.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Label {
    /// The place of the text.
    pub text: Rectangle,
    /// The end of the stroke on the line.
    pub anchor: Pixel,
    /// The end of the stroke at the text.
    pub joint: Pixel,
}

/// The free space around a name, in pixels.
const MARGIN: f64 = 5.0;
/// The distance between the points of a line that are examined, in pixels.
const STEP: f64 = 4.0;
/// The lengths of stroke that are tried.
const DISTANCES: [f64; 5] = [14.0, 28.0, 50.0, 80.0, 120.0];
/// An anchor at this distance from all other lines clearly belongs to its own.
const CLEARANCE: f64 = 30.0;

/// Places a text of each of the `sizes` beside the line of the same index, within `frame`. Earlier
/// lines choose first. A line without points gets no label.
pub fn place(lines: &[Vec<Pixel>], sizes: &[Pixel], frame: Rectangle) -> Vec<Option<Label>> {
    let mut points: Vec<Vec<Pixel>> = lines.iter().map(|line| sampled(line)).collect();
    let mut labels: Vec<Option<Label>> = Vec::new();
    for (index, size) in sizes.iter().enumerate() {
        let others = points.iter().enumerate().filter(|(other, _)| *other != index);
        let others: Vec<Pixel> = others.flat_map(|(_, line)| line.iter().copied()).collect();
        let mut best: Option<(f64, Label)> = None;
        for anchor in points[index].iter().step_by(3) {
            let nearest = others.iter().map(|p| distance(*p, *anchor)).fold(CLEARANCE, f64::min);
            for label in candidates(*anchor, *size) {
                let covered = points.iter().flatten().filter(|p| label.text.contains(**p, MARGIN));
                let outside =
                    !frame.contains(label.text.from, 0.0) || !frame.contains(label.text.to, 0.0);
                let hidden = labels.iter().flatten().any(|other| other.text.overlaps(&label.text));
                let cost = distance(label.anchor, label.joint)
                    + 4.0 * (CLEARANCE - nearest)
                    + 100.0 * covered.count() as f64
                    + if outside || hidden { 1e6 } else { 0.0 };
                if best.is_none_or(|(least, _)| cost < least) {
                    best = Some((cost, label));
                }
            }
        }
        // Later names avoid this stroke as they avoid the lines.
        points.extend(best.map(|(_, label)| sampled(&[label.anchor, label.joint])));
        labels.push(best.map(|(_, label)| label));
    }
    labels
}

/// The labels to the left and right of an anchor: level with it, above and below.
fn candidates(anchor: Pixel, (width, height): Pixel) -> impl Iterator<Item = Label> {
    let directions = [(1.0, 0.0), (-1.0, 0.0), (0.7, -0.7), (-0.7, 0.7), (0.7, 0.7), (-0.7, -0.7)];
    directions.into_iter().flat_map(move |(dx, dy)| {
        DISTANCES.map(|length| {
            let joint = (anchor.0 + dx * length, anchor.1 + dy * length);
            let left = if dx > 0.0 { joint.0 + 3.0 } else { joint.0 - 3.0 - width };
            let top = joint.1 - height / 2.0;
            let text = Rectangle { from: (left, top), to: (left + width, top + height) };
            Label { text, anchor, joint }
        })
    })
}

/// Points along a line, at most [`STEP`] apart.
fn sampled(line: &[Pixel]) -> Vec<Pixel> {
    let mut points: Vec<Pixel> = line.first().copied().into_iter().collect();
    for pair in line.windows(2) {
        let (from, to) = (pair[0], pair[1]);
        let steps = (distance(from, to) / STEP).ceil() as u32;
        for step in 1..=steps {
            let share = f64::from(step) / f64::from(steps);
            points.push((from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share));
        }
    }
    points
}

fn distance(a: Pixel, b: Pixel) -> f64 {
    (a.0 - b.0).hypot(a.1 - b.1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_close_lines_cover_neither_lines_nor_each_other() {
        let line = |shift: f64| vec![(100.0 + shift, 20.0), (300.0 + shift, 280.0)];
        let lines = [line(0.0), line(8.0), line(16.0), Vec::new()];
        let frame = Rectangle { from: (0.0, 0.0), to: (500.0, 300.0) };
        let placed = place(&lines, &[(90.0, 16.0); 4], frame);
        assert_eq!(placed[3], None);
        let labels: Vec<Label> = placed.into_iter().flatten().collect();
        assert_eq!(labels.len(), 3);
        for (index, label) in labels.iter().enumerate() {
            assert!(sampled(&lines[index]).contains(&label.anchor));
            assert!(frame.contains(label.text.from, 0.0) && frame.contains(label.text.to, 0.0));
            let mut points = lines.iter().flat_map(|line| sampled(line));
            assert!(!points.any(|point| label.text.contains(point, 0.0)), "{label:?}");
            assert!(labels[..index].iter().all(|other| !other.text.overlaps(&label.text)));
        }
    }
}
