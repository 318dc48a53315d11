/**
 * What has happened to a replica, by the traces in its files and in the metadata. Data, no text.
 */
package org.logdiff.analysis.diagnosis;
