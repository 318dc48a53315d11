/**
 * Leads one partition from scan to evidence, diagnosis and findings. Each package uses only those
 * before it in this list ({@code LayersTest}).
 *
 * <ol>
 *   <li>Reading the replicas: {@code outline}, {@code scan}.
 *   <li>What the files and the internal topics show: {@code evidence}, {@code cluster}, {@code
 *       served}.
 *   <li>What caused a difference: {@code diagnosis}.
 *   <li>What is reported: {@code finding}.
 *   <li>This package, which runs those stages for one partition.
 *   <li>What is added to the findings: {@code coverage}, {@code reader}, {@code impact}, {@code
 *       risk}.
 *   <li>Opening the files, and running all of it: {@code job}.
 * </ol>
 */
package org.logdiff.analysis.diagnosis.compare;
