package io.mobula.workflow.file.body;

import io.mobula.api.spi.RetryAdvice;

/** A step needs an optional module that the class path of its run lacks. */
final class MissingModuleException extends IllegalStateException implements RetryAdvice {
    private static final long serialVersionUID = 1L;

    MissingModuleException(String message) {
        super(message);
    }

    @Override
    public boolean retryMayHelp() {
        return false;
    }
}
