/**
 * Accepts a project's folder with a workflow or with deployments. The server reads none of its files: a submitted job
 * runs the command {@code mobula workflow} or {@code mobula serve} in that folder (ADR 86).
 */
@NullMarked
package io.mobula.controlapi.definitions;

import org.jspecify.annotations.NullMarked;
