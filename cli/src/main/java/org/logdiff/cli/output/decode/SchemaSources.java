package org.logdiff.cli.output.decode;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.logdiff.live.ClientSettings;

/**
 * Where to look for schemas, in the order of precedence.
 *
 * @param given partitions of {@code _schemas}, schema files and descriptor sets
 * @param evidence the directories in which to look for {@code _schemas}
 * @param cluster from which {@code _schemas} is fetched if the other two lack a schema
 */
public record SchemaSources(
    List<Path> given,
    Supplier<List<List<Path>>> evidence,
    Optional<Supplier<ClientSettings>> cluster) {}
