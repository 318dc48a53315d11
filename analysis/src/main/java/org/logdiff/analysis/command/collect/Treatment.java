package org.logdiff.analysis.command.collect;

import java.util.function.Function;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SubstitutedBatch;

/**
 * What becomes of the records of one partition.
 *
 * @param substitutes gives null for a record that is left out; is null itself if all are
 * @param isCutDown whether batches that no transaction and no record is left in are joined into
 *     fillers
 * @param hidesDamage whether what cannot be read may hold secrets
 */
record Treatment(
    Function<RecordCursor, SubstitutedBatch.Substitute> substitutes,
    boolean isCutDown,
    boolean hidesDamage) {}
