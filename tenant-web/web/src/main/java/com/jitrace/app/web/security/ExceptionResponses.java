package com.jitrace.app.web.security;

import com.jitrace.app.json.UnreadableJsonException;
import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.session.PersonRequiredException;
import com.jitrace.app.organisation.session.SecondFactorRequiredException;
import com.jitrace.app.organisation.tenancy.DatabaseDeadline;
import com.jitrace.app.organisation.tenancy.TransactionConflict;
import com.jitrace.app.sync.chainstatus.ChainUnavailableException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import org.hibernate.exception.ConstraintViolationException;
import org.jspecify.annotations.Nullable;

/** Converts exceptions to answers. Invalid input never gives a 500; a 500 has a reference to the log and no stack trace. */
final class ExceptionResponses {
    private static final Logger LOG = System.getLogger(ExceptionResponses.class.getName());

    /** Simple names of exceptions that frameworks throw for bad requests; their classes cannot be imported here. */
    private static final Set<String> BAD_INPUT = Set.of(
            "CspException",
            "ProtectedViewException",
            "ConverterException",
            "JsonException",
            "JsonParsingException",
            "JsonbException",
            "MalformedURLException",
            "URISyntaxException",
            "BadRequestException",
            "ParamException",
            "QueryParamException",
            "PathParamException");

    /** By its full name: Hibernate has an exception of the same simple name. */
    private static final String INVALID_VALUE = "jakarta.validation.ConstraintViolationException";

    /** MySQL and MariaDB: another row has this unique key. */
    private static final int DUPLICATE_KEY = 1062;

    /** SQL states of the class "connection exception". */
    private static final String CONNECTION_STATES = "08";

    private static final int CAUSES_MAX = 20;

    private ExceptionResponses() {}

    static HttpRefusal explain(Throwable thrown, boolean signedIn) {
        @Nullable Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (cause instanceof AccessDeniedException) {
                return notAllowed(signedIn);
            }
            if (cause instanceof ChainUnavailableException still) {
                return standsStill(still);
            }
            if (cause instanceof SecondFactorRequiredException) {
                return HttpRefusal.of(new Problem(
                        403,
                        "SECOND_FACTOR",
                        "Confirm that it is you",
                        "Nothing was done. Show your second factor at /console/confirm.xhtml, then repeat the step."));
            }
            if (cause instanceof PersonRequiredException) {
                return HttpRefusal.of(new Problem(
                        403,
                        "PERSON_REQUIRED",
                        "An API key cannot do this",
                        "Nothing was done. An administrator must sign in to the console and take this step there."));
            }
            if (cause instanceof NoFreeSlotException) {
                return busy();
            }
            if (cause instanceof SQLException sql
                    && String.valueOf(sql.getSQLState()).startsWith(CONNECTION_STATES)) {
                return databaseAway(sql);
            }
            if (cause instanceof UnreadableJsonException unreadable) {
                return unreadable(String.valueOf(unreadable.getMessage()));
            }
            if (cause instanceof LimitedBodyStream.TooLarge large) {
                return RequestBodySizeRule.tooLarge(large.bytesMax());
            }
            if (cause instanceof ConstraintViolationException broken && broken.getErrorCode() == DUPLICATE_KEY) {
                return savedMeanwhile(thrown);
            }
            String name = cause.getClass().getSimpleName();
            if (name.equals("ViewExpiredException")) {
                return HttpRefusal.of(new Problem(
                        409, "PAGE_EXPIRED", "This page is too old", "Open the page again and repeat the last step."));
            }
            if (name.equals("IllegalStateException")
                    && String.valueOf(cause.getMessage()).contains("size")
                    && String.valueOf(cause.getMessage()).contains("exceed")) {
                return RequestBodySizeRule.tooLarge(RequestBodySizeRule.UPLOAD_BYTES_MAX);
            }
            if (BAD_INPUT.contains(name) || cause.getClass().getName().equals(INVALID_VALUE)) {
                return HttpRefusal.of(Problem.of(400));
            }
            cause = cause.getCause();
        }
        if (DatabaseDeadline.wasMissed()) {
            return databaseAway(thrown);
        }
        // it was repeated already, so many others want the same rows
        return TransactionConflict.isIn(thrown) ? busy() : broken(thrown);
    }

    static HttpRefusal notAllowed(boolean signedIn) {
        return signedIn
                ? HttpRefusal.of(Problem.of(403))
                : new HttpRefusal(Problem.of(401), Map.of("WWW-Authenticate", "Bearer"));
    }

    private static HttpRefusal unreadable(String why) {
        LOG.log(Level.INFO, "a request's body was refused: " + why);
        return HttpRefusal.of(new Problem(400, "BAD_REQUEST", "Bad request", why));
    }

    private static HttpRefusal standsStill(ChainUnavailableException still) {
        return new HttpRefusal(
                new Problem(
                        503,
                        "STANDSTILL",
                        "The network stands still",
                        "Nothing was recorded: " + still.why().sentence()
                                + ". What was accepted before waits and is kept; reading goes on. Try again later."),
                Map.of("Retry-After", String.valueOf(ChainUnavailableException.RETRY_AFTER_SECONDS)));
    }

    private static HttpRefusal busy() {
        return new HttpRefusal(
                new Problem(
                        503,
                        "BUSY",
                        "The server is busy",
                        "Too many requests of this kind came at the same time, so nothing was done. Try again in "
                                + NoFreeSlotException.RETRY_AFTER_SECONDS + " seconds."),
                Map.of("Retry-After", String.valueOf(NoFreeSlotException.RETRY_AFTER_SECONDS)));
    }

    private static HttpRefusal databaseAway(Throwable why) {
        LOG.log(Level.WARNING, "a request failed because the database is unavailable: {0}", why.getMessage());
        return new HttpRefusal(
                new Problem(
                        503,
                        "DATABASE",
                        "The database does not answer",
                        "Try again in " + NoFreeSlotException.RETRY_AFTER_SECONDS
                                + " seconds. Before you repeat a change, look whether it was stored."),
                Map.of("Retry-After", String.valueOf(NoFreeSlotException.RETRY_AFTER_SECONDS)));
    }

    private static HttpRefusal savedMeanwhile(Throwable thrown) {
        LOG.log(Level.INFO, "a request lost a race for a unique key", thrown);
        return HttpRefusal.of(new Problem(
                409,
                "SAVED_MEANWHILE",
                "Somebody was faster",
                "Another request has just saved the same thing, so nothing was stored. Load it again, and repeat the last"
                        + " step if it is still needed."));
    }

    private static HttpRefusal broken(Throwable thrown) {
        String reference = RequestId.current().orElse("none");
        LOG.log(Level.ERROR, "request failed, reference " + reference, thrown);
        return HttpRefusal.of(new Problem(
                500,
                "BROKEN",
                "Something broke on our side",
                "Nothing is wrong with your request. Reference: " + reference + "."));
    }
}
