//! `gossipd settings`

use super::Shell;
use crate::args::Run;
use crate::client::Answer;
use crate::failure::Failure;
use crate::print::Table;
use crate::settings::{self, Settings};

/// Takes the options and variables of `run`. If there are none, this shows what the running agent
/// was started with
#[derive(Debug, clap::Args)]
pub(crate) struct Of {
    #[command(flatten)]
    run: Option<Run>,
}

impl Of {
    pub(crate) async fn run(&self, shell: &Shell, mut settings: Settings) -> Result<(), Failure> {
        let answer = match &self.run {
            Some(run) => {
                settings::refuse_unknown()?;
                settings.complete(&run.config()?, &shell.socket);
                let json = serde_json::to_vec(&settings)
                    .map_err(Failure::system("the settings cannot be written"))?;
                Answer(json.into())
            }
            None => shell.agent().await?.get("/v1/settings").await?,
        };
        shell.print(&answer, |Settings { settings }| {
            let mut table = Table::new(&["setting", "value", "from"]);
            for setting in &settings {
                let from = match &setting.ignored {
                    Some(ignored) => format!("{} (the setting {ignored} is ignored)", setting.from),
                    None => setting.from.clone(),
                };
                table.row([&setting.name, setting.value.as_deref().unwrap_or("-"), &from]);
            }
            table.to_string()
        })
    }
}
