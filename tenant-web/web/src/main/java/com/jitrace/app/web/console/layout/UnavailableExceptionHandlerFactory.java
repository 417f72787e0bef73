package com.jitrace.app.web.console.layout;

import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.session.SecondFactorRequiredException;
import com.jitrace.app.sync.chainstatus.ChainUnavailableException;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.faces.application.FacesMessage;
import jakarta.faces.context.ExceptionHandler;
import jakarta.faces.context.ExceptionHandlerFactory;
import jakarta.faces.context.ExceptionHandlerWrapper;
import jakarta.faces.context.FacesContext;
import jakarta.faces.event.ExceptionQueuedEvent;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a page as it is and shows a message when the server could not do what the user asked for: the network certifies no blocks, a second factor is due, or too many
 * requests came at the same time. Registered in faces-config.xml.
 */
public class UnavailableExceptionHandlerFactory extends ExceptionHandlerFactory {
    private static final int CAUSES_MAX = 20;

    public UnavailableExceptionHandlerFactory(ExceptionHandlerFactory wrapped) {
        super(wrapped);
    }

    @Override
    public ExceptionHandler getExceptionHandler() {
        return new Handler(getWrapped().getExceptionHandler());
    }

    private static <T extends Throwable> Optional<T> in(Throwable thrown, Class<T> type) {
        return Stream.iterate(thrown, cause -> cause != null, Throwable::getCause)
                .limit(CAUSES_MAX)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst();
    }

    /** What the page says; empty for exceptions of another kind. */
    private static Optional<String> sentence(Throwable thrown) {
        return in(thrown, ChainUnavailableException.class)
                .map(still -> shell().say("standstill.refused", shell().sentence(still.why())))
                .or(() -> in(thrown, NoFreeSlotException.class).map(busy -> shell().say("server.busy")))
                .or(() -> in(thrown, SecondFactorRequiredException.class).map(due -> askForFactor()));
    }

    /** The message gets a link that opens another tab, so the form keeps what was typed. */
    private static String askForFactor() {
        FacesContext.getCurrentInstance().getExternalContext().getRequestMap().put("factorDue", true);
        return shell().say("factors.due");
    }

    private static ConsolePageContext shell() {
        return CDI.current().select(ConsolePageContext.class).get();
    }

    private static final class Handler extends ExceptionHandlerWrapper {
        Handler(ExceptionHandler wrapped) {
            super(wrapped);
        }

        @Override
        public void handle() {
            Iterator<ExceptionQueuedEvent> events =
                    getUnhandledExceptionQueuedEvents().iterator();
            while (events.hasNext()) {
                Optional<String> sentence = sentence(events.next().getContext().getException());
                if (sentence.isPresent()) {
                    // fatal, because the user cannot correct it
                    FacesContext.getCurrentInstance()
                            .addMessage(
                                    null,
                                    new FacesMessage(FacesMessage.SEVERITY_FATAL, sentence.get(), sentence.get()));
                    events.remove();
                }
            }
            getWrapped().handle();
        }
    }
}
