//! The figures, as a Markdown table and as a bar chart.

use std::fmt;

use crate::cluster::{Health, System};

#[derive(Debug, Clone, Copy)]
pub enum Value {
    Exactly(f64),
    /// The measurement was ended at this limit.
    Above(f64),
}

impl Value {
    fn number(self) -> f64 {
        let (Self::Exactly(number) | Self::Above(number)) = self;
        number
    }
}

/// With at least two significant digits.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let decimals = [10.0, 1.0, 0.1].into_iter().filter(|&bound| self.number() < bound).count();
        write!(f, "{}{:.decimals$}", if matches!(self, Self::Above(_)) { "> " } else { "" }, self.number())
    }
}

struct Row {
    title: String,
    unit: &'static str,
    values: Vec<(&'static str, Value)>,
}

#[derive(Default)]
pub struct Report {
    rows: Vec<Row>,
    health: Vec<(&'static str, Health)>,
}

impl Report {
    pub fn add(&mut self, title: &str, unit: &'static str, system: System, value: Value) {
        eprintln!("{}: {title}: {value} {unit}", system.name);
        if !self.rows.iter().any(|row| row.title == title) {
            self.rows.push(Row { title: title.to_owned(), unit, values: Vec::new() });
        }
        self.rows
            .iter_mut()
            .filter(|row| row.title == title)
            .for_each(|row| row.values.push((system.name, value)));
    }

    pub fn note(&mut self, system: System, health: Option<Health>) {
        if let Some(health) = health.filter(|health| health.suspicions + health.leases_lost > 0) {
            eprintln!("{}: {health:?}", system.name);
        }
        self.health.extend(health.map(|health| (system.name, health)));
    }

    /// Whether no node was suspected and no lease was lost.
    pub fn is_healthy(&self) -> bool {
        self.health.iter().all(|(_, health)| health.suspicions + health.leases_lost == 0)
    }

    pub fn table(&self, systems: &[System]) -> String {
        let line = |title: &str, cell: &dyn Fn(&'static str) -> Option<String>| {
            let cells: String = systems
                .iter()
                .map(|system| format!(" {} |", cell(system.name).unwrap_or_default()))
                .collect();
            format!("| {title} |{}\n", cells.replace("  ", " "))
        };
        let mut table = line("figure", &|name| Some(name.into())) + &line("---", &|_| Some("---".into()));
        for Row { title, unit, values } in &self.rows {
            table += &line(title, &|name| {
                values.iter().find(|(of, _)| *of == name).map(|(_, value)| format!("{value} {unit}"))
            });
        }
        let health = |name| self.health.iter().filter(move |(of, _)| *of == name).map(|(_, health)| health);
        let sum = |name, of: fn(&Health) -> u64| {
            health(name).map(of).reduce(|a, b| a + b).map(|sum| sum.to_string())
        };
        table += &line("false suspicions during all of these", &|name| sum(name, |health| health.suspicions));
        table += &line("leases lost", &|name| sum(name, |health| health.leases_lost));
        let least =
            |name| health(name).map(|health| health.least_left_ms).min().map(|least| format!("{least} ms"));
        table + &line("least time left of a lease of 1 s", &least)
    }

    /// One panel for each row that has several systems, with a linear scale of its own. The colours are Okabe and Ito's.
    pub fn chart(&self) -> String {
        const LEFT: f64 = 210.0;
        const WIDTH: f64 = 420.0;
        let (mut body, mut y) = (String::new(), 8);
        for Row { title, unit, values } in self.rows.iter().filter(|row| row.values.len() > 1) {
            y += 24;
            body += &format!("<text x=\"12\" y=\"{y}\" font-weight=\"bold\">{title}</text>\n");
            let most = values.iter().map(|(_, value)| value.number()).fold(f64::MIN_POSITIVE, f64::max);
            for (name, value) in values {
                y += 19;
                let width = (WIDTH * value.number() / most).max(1.0);
                let colour = if name.starts_with("gossip") { "#0072b2" } else { "#e69f00" };
                body += &format!("<text x=\"{}\" y=\"{y}\" text-anchor=\"end\">{name}</text>", LEFT - 8.0);
                body += &format!(
                    "<rect x=\"{LEFT}\" y=\"{}\" width=\"{width:.1}\" height=\"14\" fill=\"{colour}\"/>",
                    y - 12
                );
                let text = value.to_string().replace('>', "&gt;");
                body += &format!("<text x=\"{:.1}\" y=\"{y}\">{text} {unit}</text>\n", LEFT + width + 6.0);
            }
            y += 6;
        }
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"720\" height=\"{}\" font-family=\"sans-serif\" font-size=\"13\">\n\
             <rect width=\"100%\" height=\"100%\" fill=\"white\"/>\n{body}</svg>\n",
            y + 10
        )
    }
}
