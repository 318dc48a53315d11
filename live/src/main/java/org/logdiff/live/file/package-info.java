/**
 * Publishes state files, reports and backups so that a crash leaves the old content or all of the
 * new.
 */
package org.logdiff.live.file;
