//! One key, with its AES-256-GCM-SIV cipher.

use std::fmt;

use aes::Aes256;
use aes_gcm_siv::aead::{AeadInOut, KeyInit};
use aes_gcm_siv::{Aes256GcmSiv, Nonce};

use crate::core::types::identity::NodeId;

/// The length of the unencrypted header: 16 bytes as in a plaintext datagram, and the count in six.
pub(super) const HEADER_LEN: usize = 22;
/// The length of the authentication tag, which RFC 8452 fixes.
pub(super) const TAG_LEN: usize = 16;

/// A key of one cluster. Its memory is zeroed when it is dropped.
#[derive(Clone)]
pub(super) struct Key {
    cipher: Aes256GcmSiv,
    cluster: NodeId,
    pub(super) tag: [u8; 4],
}

impl Key {
    /// The length of an AES-256 key.
    pub(super) const LEN: usize = 32;
    const KEY_TAG_LABEL: &[u8] = b"gossip key tag";

    pub(super) fn new(bytes: &[u8; Self::LEN], cluster: NodeId) -> Self {
        let cipher = Aes256GcmSiv::from(Aes256::new(bytes.into()));
        let mut key = Self { cipher, cluster, tag: [0; 4] };
        // No count gets this high, so no datagram uses this nonce.
        let [a, b, c, d, ..] =
            key.encrypt([0xff; 12], Self::KEY_TAG_LABEL, &mut []).unwrap_or_default();
        key.tag = [a, b, c, d];
        key
    }

    /// Encrypts in place. Returns the authentication tag, or `None` if the cipher fails, which it
    /// does only for gigabytes.
    pub(super) fn encrypt(
        &self,
        nonce: [u8; 12],
        header: &[u8],
        body: &mut [u8],
    ) -> Option<[u8; TAG_LEN]> {
        let mut buf = [0; Self::AAD_LEN_MAX];
        let aad = self.associated_data(header, &mut buf);
        let tag = self.cipher.encrypt_inout_detached(&Nonce::from(nonce), aad, body.into());
        tag.ok().map(Into::into)
    }

    /// Decrypts in place. Returns whether header and body are authentic. If not, the bytes are
    /// unchanged.
    pub(super) fn decrypt(
        &self,
        nonce: [u8; 12],
        header: &[u8],
        body: &mut [u8],
        tag: [u8; TAG_LEN],
    ) -> bool {
        let mut buf = [0; Self::AAD_LEN_MAX];
        let aad = self.associated_data(header, &mut buf);
        self.cipher
            .decrypt_inout_detached(&Nonce::from(nonce), aad, body.into(), &tag.into())
            .is_ok()
    }

    const AAD_LEN_MAX: usize = HEADER_LEN + NodeId::LEN_MAX;

    /// The associated data: `header`, which is at most `HEADER_LEN` long, then the cluster's name.
    fn associated_data<'a>(&self, header: &[u8], buf: &'a mut [u8; Self::AAD_LEN_MAX]) -> &'a [u8] {
        let name = self.cluster.as_str().as_bytes();
        let len = header.len() + name.len();
        buf[..header.len()].copy_from_slice(header);
        buf[header.len()..len].copy_from_slice(name);
        &buf[..len]
    }
}

/// Shows only the tag, never the key.
impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Key({:08x})", u32::from_be_bytes(self.tag))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// RFC 8452, appendix C.2, the first message that is not empty.
    #[test]
    fn the_cipher_matches_the_rfc_vector() {
        let (mut key, mut nonce) = ([0; 32], [0; 12]);
        (key[0], nonce[0]) = (1, 3);
        let cipher = Aes256GcmSiv::from(Aes256::new(&key.into()));
        let mut text = [1, 0, 0, 0, 0, 0, 0, 0];
        let tag = cipher
            .encrypt_inout_detached(&nonce.into(), &[], text.as_mut_slice().into())
            .expect("short");
        assert_eq!(text, [0xc2, 0xef, 0x32, 0x8e, 0x5c, 0x71, 0xc8, 0x3b]);
        let wanted = 0x8431_2213_0f73_64b7_61e0_b974_27e3_df28_u128.to_be_bytes();
        assert_eq!(<[u8; 16]>::from(tag), wanted);
    }
}
