//! The terminal: draws the table in place, and restores what was there before.

use std::io::{self, Write};

use crossterm::style::{Attribute, Print, ResetColor, SetAttribute, SetForegroundColor};
use crossterm::terminal::{
    self, BeginSynchronizedUpdate, Clear, ClearType, EndSynchronizedUpdate, EnterAlternateScreen,
    LeaveAlternateScreen,
};
use crossterm::{cursor, execute, queue};

use crate::cluster::table::Table;

/// The terminal in full-screen mode. Dropping the screen restores it.
pub(crate) struct Screen {
    frame: Vec<u8>,
}

impl Screen {
    pub(crate) fn open() -> io::Result<Self> {
        let before = std::panic::take_hook();
        std::panic::set_hook(Box::new(move |panic| {
            // Without this, the panic message would vanish with the alternate screen.
            close();
            before(panic);
        }));
        terminal::enable_raw_mode()?;
        let screen = Self { frame: Vec::new() };
        execute!(io::stdout(), EnterAlternateScreen, cursor::Hide)?;
        Ok(screen)
    }

    pub(crate) fn draw(&mut self, table: &Table<'_>) -> io::Result<()> {
        let (width, height) = terminal::size()?;
        let width = usize::from(width);
        let out = &mut self.frame;
        out.clear();
        queue!(out, BeginSynchronizedUpdate)?;
        for (line, pieces) in (0..height).zip(table.lines(width, usize::from(height))) {
            queue!(out, cursor::MoveTo(0, line))?;
            let mut room = width;
            for (color, attribute, text) in pieces {
                // Every character used here is one column wide.
                let text: String = text.chars().take(room).collect();
                room -= text.chars().count();
                queue!(out, SetForegroundColor(color), SetAttribute(attribute), Print(text))?;
                queue!(out, SetAttribute(Attribute::Reset), ResetColor)?;
            }
            if room > 0 {
                queue!(out, Clear(ClearType::UntilNewLine))?;
            }
        }
        queue!(out, EndSynchronizedUpdate)?;
        let mut terminal = io::stdout().lock();
        terminal.write_all(out)?;
        terminal.flush()
    }
}

impl Drop for Screen {
    fn drop(&mut self) {
        close();
    }
}

fn close() {
    // If the terminal is gone, there is nothing to restore.
    _ = execute!(io::stdout(), LeaveAlternateScreen, cursor::Show);
    _ = terminal::disable_raw_mode();
}
