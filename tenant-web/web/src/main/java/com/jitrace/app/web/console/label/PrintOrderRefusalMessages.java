package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.printing.PrintOrder;
import com.jitrace.app.goods.printing.PrintOrderStepResult;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows why a step of a print order was not taken. */
@RequestScoped
class PrintOrderRefusalMessages {
    private final SaveResultMessages saveResultMessages;
    private final ConsolePageContext consolePageContext;

    @Inject
    PrintOrderRefusalMessages(SaveResultMessages saveResultMessages, ConsolePageContext consolePageContext) {
        this.saveResultMessages = saveResultMessages;
        this.consolePageContext = consolePageContext;
    }

    /** The result of a step that was taken. */
    <T> Optional<T> value(PrintOrderStepResult<T> outcome) {
        switch (outcome) {
            case PrintOrderStepResult.Done<T> done -> {
                return Optional.of(done.value());
            }
            case PrintOrderStepResult.Refused<T> refused -> saveResultMessages.refuse(refused.faults());
            case PrintOrderStepResult.Unknown<T> unknown ->
                consolePageContext.refuse(consolePageContext.say("print.unknown"));
        }
        return Optional.empty();
    }

    /** Goes to the order with this message, or stays and shows the faults. */
    @Nullable
    String tell(PrintOrderStepResult<PrintOrder> outcome, String key) {
        return value(outcome)
                .map(order -> consolePageContext.go("printing?id=" + order.id(), key))
                .orElse(null);
    }
}
