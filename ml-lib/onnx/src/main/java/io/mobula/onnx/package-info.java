/**
 * Lets {@link io.mobula.serve.ModelServer} serve ONNX models, with ONNX Runtime on the CPU. Programs call nothing here:
 * the module only has to be on their class path.
 */
@NullMarked
package io.mobula.onnx;

import org.jspecify.annotations.NullMarked;
