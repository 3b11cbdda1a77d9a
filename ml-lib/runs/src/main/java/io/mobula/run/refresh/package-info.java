/**
 * Makes the missing and stale partitions of assets, inputs first. A {@link io.mobula.run.refresh.RefreshPlan} finds the
 * jobs, and the {@link io.mobula.run.refresh.RefreshSource} asks for a slice of a registered workflow for each.
 *
 * <p>Depends on {@code run}, {@code run.asset}, {@code run.duty} and {@code run.series}.
 */
@NullMarked
package io.mobula.run.refresh;

import org.jspecify.annotations.NullMarked;
