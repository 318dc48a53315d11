/** A comparison for the tools that people have: Prometheus, chats and tickets, pipelines. */
package org.logdiff.cli.output.monitoring;
