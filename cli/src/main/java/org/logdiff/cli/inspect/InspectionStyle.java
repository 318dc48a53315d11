package org.logdiff.cli.inspect;

import org.logdiff.cli.output.decode.RecordDecoder;

/**
 * What of a log is shown, and when.
 *
 * @param decodesPlainText whether a decoded text is no more than the value's own
 * @param cut bytes of a key or value that are shown, 0 for all
 * @param atMs when delete horizons are looked at
 * @param isSearch whether only some of it is wanted, so that a directory without any is passed over
 * @param decoder decodes the keys and values that are shown
 */
public record InspectionStyle(
    boolean showsKeys,
    boolean showsValues,
    boolean decodesPlainText,
    int cut,
    long atMs,
    boolean isSearch,
    RecordDecoder decoder) {}
