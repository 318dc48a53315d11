package org.logdiff.brokers.cluster;

import org.apache.kafka.common.security.plain.PlainLoginModule;

/** A login module that logdiff does not ship, and finds only with {@code --class-path}. */
public final class PluginLogin extends PlainLoginModule {}
