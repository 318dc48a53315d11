package org.logdiff.cli.compare.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * What a report rests on besides the files, so that {@code verify-evidence} can make it again.
 *
 * @param nodeIds of the directories that were given, as far as they are known
 * @param partitionDirectories how many of those were partition directories, and not log dirs
 * @param options those that change the report, each as {@code --name} or {@code --name=value}
 * @param known the fingerprints of {@code --known}
 * @param commandLine the arguments that a question repeats with its answer
 */
public record RequestJson(
    List<Integer> nodeIds,
    int partitionDirectories,
    List<String> options,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> known,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> commandLine) {}
