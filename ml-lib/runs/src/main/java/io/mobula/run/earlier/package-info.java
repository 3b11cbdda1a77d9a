/**
 * The formats of the journal's records in the releases up to {@code f9ca2fbd}, which wrote fields by their position. It
 * also has the {@linkplain io.mobula.run.record.MovedFact forms} of the facts that had no field in {@code bab90e384}.
 * Nothing imports this package: {@link io.mobula.run.record.EarlierRecords} finds it as a service (ADR 97).
 *
 * <p>Each format is described once, as a {@link io.mobula.run.earlier.Layout} that maps its positions to the numbers of
 * today's fields. No class of a record is used here, so this package stays
 * as it is when records gain fields. {@code docs/records.proto} has the names that belong to the numbers.
 */
@NullMarked
package io.mobula.run.earlier;

import org.jspecify.annotations.NullMarked;
