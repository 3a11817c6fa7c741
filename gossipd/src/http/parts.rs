//! Sends JSON with large values in small parts, so that a slow reader costs little memory. Escaping
//! can make 6 MiB of one value.

use base64ct::{Base64, Encoding as _};

use crate::answer::{Entry, Value};
use crate::streamed_response::Out;

/// A part is sent once it has this many bytes.
const PART_LEN: usize = 16 << 10;
/// A value is encoded in slices of this many bytes. Base64 needs a multiple of three.
const SLICE_LEN: usize = 3 << 10;

/// Each method returns `None` once nobody reads any more.
pub(super) struct Parts {
    out: Out,
    part: String,
}

impl Parts {
    pub(super) fn new(out: Out) -> Self {
        Self { out, part: String::new() }
    }

    pub(super) async fn push(&mut self, text: &str) -> Option<()> {
        self.part.push_str(text);
        if self.part.len() >= PART_LEN { self.flush().await } else { Some(()) }
    }

    /// Adds what `write` makes of an entry. That must be JSON in which the value is the last field.
    pub(super) async fn push_entry(
        &mut self,
        key: &str,
        value: &[u8],
        write: impl FnOnce(Entry) -> String,
    ) -> Option<()> {
        let text = str::from_utf8(value).ok();
        let empty =
            if text.is_some() { Value::Text(String::new()) } else { Value::Base64(String::new()) };
        let around = write(Entry { key: key.to_owned(), value: empty });
        let (before, after) = around.split_at(around.rfind('"')?);
        self.push(before).await?;
        if let Some(mut text) = text {
            while !text.is_empty() {
                let end = text.floor_char_boundary(SLICE_LEN);
                let quoted = serde_json::to_string(&text[..end]).ok()?;
                self.push(&quoted[1..quoted.len() - 1]).await?;
                text = &text[end..];
            }
        } else {
            for slice in value.chunks(SLICE_LEN) {
                self.push(&Base64::encode_string(slice)).await?;
            }
        }
        self.push(after).await
    }

    pub(super) async fn flush(&mut self) -> Option<()> {
        (self.part.is_empty() || self.out.send(std::mem::take(&mut self.part)).await).then_some(())
    }
}

#[cfg(test)]
mod tests {
    use http_body_util::BodyExt as _;

    use super::*;

    #[tokio::test]
    async fn a_large_value_goes_in_small_parts_that_add_up_to_its_json() {
        let json = |entry| serde_json::to_string(&entry).expect("serializable");
        for value in
            [vec![1; 50_000], vec![0xff; 50_000], "a€\"é".repeat(9000).into_bytes(), Vec::new()]
        {
            let expected = json(Entry::new("k\"", &value));
            let response = crate::streamed_response::open("application/json", async move |out| {
                let mut parts = Parts::new(out);
                parts.push_entry("k\"", &value, json).await;
                parts.flush().await;
            });
            let (mut body, mut received) = (response.into_body(), Vec::new());
            while let Some(frame) = body.frame().await {
                let part = frame.expect("no error").into_data().expect("data");
                assert!(part.len() < PART_LEN + 6 * SLICE_LEN, "{} bytes", part.len());
                received.extend(part);
            }
            assert!(received == expected.as_bytes());
        }
    }
}
