/**
 * Gives read-only access to the disk. Only {@code ReadOnlyFile} opens files ({@code OneDoorTest}),
 * and an {@code EvidenceView} says under which paths a run sees archives and renamed directories.
 */
package org.logdiff.format.disk;
