/** Kafka's on-disk formats: bytes to immutable models. Knows the formats, judges nothing. */
@SuppressWarnings("module") // analysis is compiled after this module
module org.logdiff.format {
  requires com.github.luben.zstd_jni;
  requires org.lz4.java;
  requires org.xerial.snappy;
  requires jdk.unsupported; // reads past the page cache

  exports org.logdiff.format;
  exports org.logdiff.format.batch;
  exports org.logdiff.format.checkpoint;
  exports org.logdiff.format.disk;
  exports org.logdiff.format.index;
  exports org.logdiff.format.internal;
  exports org.logdiff.format.layout;
  exports org.logdiff.format.message;
  exports org.logdiff.format.pattern to
      org.logdiff.analysis;
  exports org.logdiff.format.snapshot;
  exports org.logdiff.format.privacy to
      org.logdiff.analysis;
}
