//! The transfer of an encoded view in parts.

use std::time::Duration;

use crate::codec::{self, Bytes};
use crate::core::consensus::quorum::context::Context;
use crate::core::consensus::quorum::message::{Message, Recipient};
use crate::core::types::view::Epoch;

/// How long a snapshot is kept after the last request for a part of it. It is far above the pauses
/// of a reader that loses datagrams. After it, a reader has to start again.
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(30);
/// After how many ballot timeouts without a new part a download may be replaced by another. That
/// allows for several lost fetches. With fewer, two servers could keep displacing each other. With
/// more, a dead one blocks for longer.
const STALLED_TIMEOUTS: u32 = 4;
/// The size of the largest accepted snapshot, in bytes. Every view is smaller, and a false size can
/// take no more memory than this.
const SIZE_MAX: u32 = 1 << 17;

/// The epoch, the hash and the size of a snapshot.
pub(super) type Header = (Epoch, u64, u32);

#[derive(Debug, Clone, Default)]
pub(super) struct Snapshots {
    download: Option<Download>,
    /// The snapshot being served. It is kept while nodes read it, until a new reader needs a later
    /// one.
    upload: Option<Upload>,
}

#[derive(Debug, Clone)]
pub(super) struct Download {
    pub(super) header: Header,
    pub(super) bytes: Vec<u8>,
    last_part_at: Duration,
}

#[derive(Debug, Clone)]
struct Upload {
    epoch: Epoch,
    hash: u64,
    bytes: Vec<u8>,
    until: Duration,
}

impl Snapshots {
    /// The epoch of the download, and the offset of its next part.
    pub(super) fn position(&self) -> Option<(Epoch, u32)> {
        let Download { header: (epoch, ..), bytes, .. } = self.download.as_ref()?;
        Some((*epoch, bytes.len() as u32))
    }

    /// Continues or starts a download with this part. Returns false if the part is ignored.
    pub(super) fn add_part(&mut self, cx: &Context, header: Header, at: u32, part: &Bytes) -> bool {
        let (epoch, hash, len) = header;
        let now = cx.now.boot;
        if Some(epoch) <= cx.hard_state.newest_epoch() || len > SIZE_MAX {
            return false;
        }
        // Do not start another download while this one makes progress: several nodes may serve
        // different snapshots, and their replies may cross.
        let may_start = self.download.as_ref().is_none_or(|old| {
            let stalled = now >= old.last_part_at + STALLED_TIMEOUTS * cx.settings.ballot_timeout;
            stalled && (old.header.0, old.header.1) != (epoch, hash)
        });
        if at == 0 && may_start {
            self.download = Some(Download { header, bytes: Vec::new(), last_part_at: now });
        }
        let Some(download) = &mut self.download else { return false };
        // Parts are requested one after another, so any other offset belongs to a duplicate.
        if download.header != header || download.bytes.len() as u32 != at {
            return false;
        }
        download.bytes.extend_from_slice(part.get());
        download.last_part_at = now;
        true
    }

    pub(super) fn take_complete(&mut self) -> Option<Download> {
        self.download.take_if(|download| download.bytes.len() as u32 >= download.header.2)
    }

    pub(super) fn cancel_download(&mut self) {
        self.download = None;
    }

    pub(super) fn serves(&self, epoch: Epoch) -> bool {
        self.upload.as_ref().is_some_and(|upload| upload.epoch == epoch)
    }

    /// Sends the part at offset `at` to a node whose newest view is `after`. The log keeps `kept`
    /// decisions.
    pub(super) fn send_part(
        &mut self,
        cx: &mut Context,
        to: Recipient,
        after: Option<Epoch>,
        at: u32,
        kept: usize,
    ) {
        let Some(view) = cx.view() else { return };
        let now = cx.now.boot;
        // A new reader needs a later view than its own, and a recent one, so that the log continues
        // from it. A snapshot that is being read stays the same to its end; otherwise no download
        // could finish while views change quickly.
        if let Some(old) = &self.upload {
            // The other half of the log is for the views that are decided during the download.
            let recent = view.epoch.get().saturating_sub(old.epoch.get()) < kept as u64 / 2;
            let usable = now < old.until && (at != 0 || recent && Some(old.epoch) > after);
            if !usable {
                self.upload = None;
            }
        }
        let Upload { epoch, hash, bytes, until } = self.upload.get_or_insert_with(|| Upload {
            epoch: view.epoch,
            hash: cx.hash,
            bytes: codec::pack(&**view),
            until: now,
        });
        *until = now + UPLOAD_TIMEOUT;
        // The offset comes from the reader, and may be anything.
        let Some(rest @ [_, ..]) = bytes.get(at as usize..) else { return };
        let len = bytes.len() as u32;
        let part = Bytes::of(rest);
        cx.send(to, Message::Snapshot { epoch: *epoch, hash: *hash, len, at, part });
    }

    pub(super) fn size(&self) -> usize {
        self.download.as_ref().map_or(0, |d| d.bytes.len())
            + self.upload.as_ref().map_or(0, |u| u.bytes.len())
    }
}
