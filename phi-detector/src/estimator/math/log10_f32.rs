//! A fast decimal logarithm of a positive `f32`, for the two dozen shares of a curve.
//!
//! x = 2^e · m with m in [√½, √2), log2 m = 2/ln 2 · artanh((m - 1)/(m + 1)), and the series of
//! artanh (Gregory 1668; as in Abramowitz and Stegun 4.1.27) to the ninth power: |s| ≤ 0.1716, so
//! the first term left out is below 7e-10. There are no branches, so a loop over an array becomes
//! vector code, and no fused operations, so every machine gets the same bits. Absolute error below
//! 1.5e-7 for results within ±1, relative error below 2e-7 beyond; the test measures it.

const FRACTION_BITS: u32 = 23;
const ONE: u32 = 127 << FRACTION_BITS;
/// √½ as a bit pattern: subtracting it moves the octave boundary from 1 to √½.
const SQRT_HALF: u32 = 0x3F35_04F3;
const LOG10_2: f32 = core::f32::consts::LOG10_2;
/// 2/ln 10, the factor that turns artanh into a decimal logarithm.
const TWO_BY_LN_10: f32 = 0.868_589;

/// log10 of `x`, a normal positive number; for zero, subnormal, negative and non-finite numbers the
/// result has no meaning.
#[inline]
pub(crate) fn log10_f32(x: f32) -> f32 {
    let shifted = x.to_bits().wrapping_sub(SQRT_HALF);
    #[allow(clippy::cast_possible_wrap, reason = "the exponent is negative below one")]
    let exponent = (shifted as i32 >> FRACTION_BITS) as f32;
    let mantissa = f32::from_bits((shifted & ((1 << FRACTION_BITS) - 1)).wrapping_add(SQRT_HALF));
    debug_assert!(mantissa.to_bits() < ONE + (1 << FRACTION_BITS));
    let s = (mantissa - 1.0) / (mantissa + 1.0);
    let s2 = s * s;
    let series = 1.0 + s2 * (1.0 / 3.0 + s2 * (1.0 / 5.0 + s2 * (1.0 / 7.0 + s2 * (1.0 / 9.0))));
    exponent * LOG10_2 + TWO_BY_LN_10 * (s * series)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_is_close_to_the_double_precision_one() {
        let (mut worst_absolute, mut worst_relative) = (0.0_f64, 0.0_f64);
        // Every 1,001st normal number.
        for bits in (0x0080_0000..0x7F80_0000_u32).step_by(1_001) {
            let x = f32::from_bits(bits);
            let exact = libm::log10(f64::from(x));
            let error = (f64::from(log10_f32(x)) - exact).abs();
            if exact.abs() <= 1.0 {
                worst_absolute = worst_absolute.max(error);
            } else {
                worst_relative = worst_relative.max(error / exact.abs());
            }
        }
        std::println!(
            "worst error {worst_absolute:.3e} within ±1, relative {worst_relative:.3e} beyond"
        );
        assert!(
            worst_absolute < 1.5e-7 && worst_relative < 2e-7,
            "{worst_absolute} {worst_relative}"
        );
        assert_eq!(log10_f32(1.0), 0.0);
    }
}
