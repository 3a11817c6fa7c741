//! The first line of the page: how the cluster is, in words.

use std::time::Duration;

use gossip::NodeId;
use gossip::report::{Standing, Storage, VoterCondition};
use serde::Serialize;

use crate::gossip_page::phrase::Phrase;
use crate::gossip_page::picture::{self, State};
use crate::gossip_page::story::Story;

/// How the cluster is, in words.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Summary {
    /// How bad it is.
    pub mood: Mood,
    /// The worst first. Never empty.
    pub sentences: Vec<Sentence>,
}

/// How bad something is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Mood {
    /// Nothing is wrong.
    Well,
    /// Somebody should look.
    Uneasy,
    /// Something does not work.
    Bad,
}

/// One sentence, without a full stop.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Sentence {
    /// What is so.
    pub text: Phrase,
    /// When it happened, if it is about a moment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<f64>,
}

#[derive(Debug, Default)]
struct Writer(Vec<(Mood, Sentence)>);

impl Writer {
    fn say(&mut self, mood: Mood, text: Phrase) {
        self.0.push((mood, Sentence { text, at: None }));
    }

    /// Says something about some members, if there are any.
    fn about(&mut self, mood: Mood, nodes: &[&NodeId], one: &str, more: &str) {
        if !nodes.is_empty() {
            self.say(mood, Phrase::default().names(nodes).say(if nodes.len() == 1 { one } else { more }));
        }
    }
}

impl Summary {
    /// Says how the members are, each with its state, its number of accusers, and when it ended.
    pub(crate) fn of(
        story: &Story,
        members: &[(&NodeId, State, usize, Option<Duration>)],
        others: usize,
    ) -> Self {
        let mut writer = Writer::default();
        own(&mut writer, story);
        voters(&mut writer, story);
        let in_state = |state: State| -> Vec<&NodeId> {
            members.iter().filter(|(_, of, ..)| *of == state).map(|(node, ..)| *node).collect()
        };
        writer.about(Mood::Uneasy, &in_state(State::Suspended), " is suspended", " are suspended");
        match members.iter().find(|(_, state, ..)| *state == State::Suspected) {
            Some((node, _, by @ 1.., _)) if in_state(State::Suspected).len() == 1 => {
                let by = if *by == 1 { "one member".to_owned() } else { format!("{by} members") };
                let text = Phrase::default().name(node).say(&format!(" is suspected by {by}"));
                writer.say(Mood::Uneasy, text);
            }
            _ => writer.about(Mood::Uneasy, &in_state(State::Suspected), " is suspected", " are suspected"),
        }
        for (state, mood, verb) in [(State::Dead, Mood::Uneasy, " died"), (State::Left, Mood::Well, " left")]
        {
            writer.about(mood, &in_state(state), verb, verb);
            let ends = members.iter().filter(|(_, of, ..)| *of == state).filter_map(|(.., at)| *at);
            if let (Some(last), Some((_, sentence))) = (ends.max(), writer.0.last_mut()) {
                sentence.at = Some(picture::seconds(last));
            }
        }
        writer.about(
            Mood::Well,
            &in_state(State::Pausing),
            " is silent on purpose",
            " are silent on purpose",
        );
        writer.about(Mood::Well, &in_state(State::Undecided), " is not judged yet", " are not judged yet");
        let wrong: Vec<&NodeId> = story.wrong_clocks.iter().collect();
        writer.about(Mood::Uneasy, &wrong, " has a wrong clock", " have wrong clocks");
        let well = others + in_state(State::Alive).len() + in_state(State::Heard).len();
        writer.say(Mood::Well, Phrase::default().say(&count_well(well, writer.0.is_empty())));
        // What is equally bad stays in this order.
        writer.0.sort_by_key(|(mood, _)| std::cmp::Reverse(*mood));
        let mood = writer.0.first().map_or(Mood::Well, |(mood, _)| *mood);
        Self { mood, sentences: writer.0.into_iter().map(|(_, sentence)| sentence).collect() }
    }
}

fn count_well(well: usize, all: bool) -> String {
    match (well, all) {
        (0, _) => "nobody is known to be well".to_owned(),
        (1, true) => "this node is the only member, and is well".to_owned(),
        (1, false) => "one member is well".to_owned(),
        (_, true) => format!("all {well} members are well"),
        (_, false) => format!("{well} members are well"),
    }
}

/// What is wrong with the node that tells the story.
fn own(writer: &mut Writer, story: &Story) {
    let own = || Phrase::default().name(&story.own);
    if story.stopped {
        writer.say(Mood::Bad, own().say(" has stopped, and the rest is old"));
    }
    match story.standing {
        Some(Standing::Isolated) => {
            writer.say(Mood::Bad, own().say(" has lost the majority of the voters: it may hold no lease"));
        }
        Some(Standing::Evicted) => {
            writer.say(Mood::Bad, own().say(" was declared dead: it may hold no lease"));
        }
        _ => {}
    }
    if story.storage == Some(Storage::Failed) {
        writer.say(
            Mood::Bad,
            own().say(" has a disk that fails: free some space or replace it, and restart the node"),
        );
    }
}

/// What is wrong with those who decide.
fn voters(writer: &mut Writer, story: &Story) {
    let Some(votes) = &story.votes else {
        match &story.founders_missing[..] {
            [] if story.view.is_none() => {
                writer.say(Mood::Well, Phrase::default().say("there are no voters, so nothing is decided"));
            }
            [] => {}
            missing => {
                let text = Phrase::default().say("nothing is decided before ").names(missing);
                writer.say(
                    Mood::Uneasy,
                    text.say(if missing.len() == 1 { " has started" } else { " have started" }),
                );
            }
        }
        return;
    };
    let unwell: Vec<&NodeId> = votes
        .voters
        .iter()
        .filter(|voter| voter.condition != VoterCondition::Well)
        .map(|voter| &voter.node)
        .collect();
    let text = Phrase::default();
    if votes.lost {
        writer.say(Mood::Bad, text.say("nothing can be decided any more: most disks that vote are lost"));
    } else if votes.may_fail.is_none() {
        let text =
            text.say("nothing can be decided, since too few voters are well: bring back ").names(&unwell);
        writer.say(Mood::Bad, text);
    } else if votes.may_fail == Some(0) && !unwell.is_empty() {
        writer.say(
            Mood::Uneasy,
            text.say("no other voter may fail before ").names(&unwell).say(" is back or replaced"),
        );
    }
}
