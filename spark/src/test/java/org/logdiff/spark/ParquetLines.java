package org.logdiff.spark;

import java.io.IOException;
import org.apache.spark.sql.SparkSession;

/** Reads Parquet back, as a user of the results would. */
public final class ParquetLines {
  private ParquetLines() {}

  public static void main(String[] arguments) throws IOException {
    try (SparkSession spark = SparkSession.builder().getOrCreate()) {
      spark
          .read()
          .parquet(arguments[0])
          .write()
          .option("ignoreNullFields", false)
          .json(arguments[1]);
    }
  }
}
