package org.logdiff.format.batch;

import com.fulcrumgenomics.jlibdeflate.DecompressionResult;
import com.fulcrumgenomics.jlibdeflate.LibdeflateDecompressor;
import com.fulcrumgenomics.jlibdeflate.LibdeflateException;
import java.lang.ref.Reference;
import org.logdiff.format.BigEndian;

/**
 * The usual gzip payload, read by libdeflate: one member (RFC 1952) with no optional field in its
 * header, whose CRC-32 and size are right. All else, and so all damage, is left to {@link
 * GzipMembers}. Not for judging a batch: libdeflate reads some invalid Huffman codes that Kafka's
 * zlib refuses (libdeflate's issue 288).
 */
final class LenientGzip implements Decompressor {
  private static final int HEADER_AND_TRAILER_BYTES = 18;
  private static final int FLAGS_POSITION = 3;

  /** Two bits give at most 258 bytes (RFC 1951). */
  private static final long MOST_BY_BYTE = 1032;

  private final Decompressor strict = new GzipMembers();
  private final LibdeflateDecompressor decompressor = new LibdeflateDecompressor();

  @Override
  public void decompress(byte[] source, int from, int length, PayloadBuffer into)
      throws MalformedPayload {
    if (into.isCounting() || !readMember(source, from, length, into)) {
      strict.decompress(source, from, length, into);
    }
  }

  /** Appends what a range of an array decompresses to; or nothing, and answers false. */
  private boolean readMember(byte[] source, int from, int length, PayloadBuffer into)
      throws MalformedPayload {
    // libdeflate does not verify the header's own checksum, which is one of the optional fields.
    if (length < HEADER_AND_TRAILER_BYTES || source[from + FLAGS_POSITION] != 0) {
      return false;
    }
    int sizeBytes = Integer.reverseBytes(BigEndian.getInt(source, from + length - Integer.BYTES));
    if (sizeBytes < 0 || sizeBytes > Math.min(into.allowance(), MOST_BY_BYTE * length)) {
      return false;
    }
    into.reserve(sizeBytes);
    try {
      DecompressionResult result =
          decompressor.gzipDecompressEx(
              source, from, length, into.array(), into.length(), sizeBytes);
      if (result.inputBytesConsumed() != length) {
        return false;
      }
      into.add(result.outputBytesProduced());
      return true;
    } catch (LibdeflateException e) {
      return false;
    } finally {
      // Its native memory goes when it becomes unreachable.
      Reference.reachabilityFence(decompressor);
    }
  }
}
