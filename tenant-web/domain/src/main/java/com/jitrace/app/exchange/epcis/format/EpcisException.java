package com.jitrace.app.exchange.epcis.format;

import java.util.List;

/** One of the exceptions that EPCIS 2.0 defines. It is thrown, because most arise deep inside a parser. */
public final class EpcisException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public enum Kind {
        INVALID(400, "ValidationException"),
        QUERY_PARAMETER(400, "QueryParameterException"),
        SUBSCRIPTION(400, "SubscriptionControlsException"),
        NOT_FOUND(404, "NoSuchResourceException"),
        METHOD(405, "ImplementationException"),
        NOT_ACCEPTABLE(406, "NotAcceptableException"),
        EXISTS(409, "ResourceAlreadyExistsException"),
        CAPTURE_LIMIT(413, "CaptureLimitExceededException"),
        QUERY_TOO_LARGE(413, "QueryTooLargeException"),
        QUERY_TOO_COMPLEX(413, "QueryTooComplexException"),
        MEDIA_TYPE(415, "UnsupportedMediaTypeException"),
        TOO_MANY(429, "CaptureLimitExceededException"),
        NOT_YET(503, "ImplementationException");

        private final int status;
        private final String exception;

        Kind(int status, String exception) {
            this.status = status;
            this.exception = exception;
        }

        public int status() {
            return status;
        }

        public String exception() {
            return exception;
        }
    }

    private final Kind kind;
    private final transient List<EpcisEventFault> faults;

    public EpcisException(Kind kind, String detail) {
        this(kind, detail, List.of());
    }

    public EpcisException(Kind kind, String detail, List<EpcisEventFault> faults) {
        super(detail);
        this.kind = kind;
        this.faults = faults.stream().limit(EpcisEventFault.LISTED_MAX).toList();
    }

    public static EpcisException invalid(String detail) {
        return new EpcisException(Kind.INVALID, detail);
    }

    public static EpcisException notFound(String what) {
        return new EpcisException(Kind.NOT_FOUND, "There is no such " + what + ".");
    }

    public Kind kind() {
        return kind;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }

    public List<EpcisEventFault> faults() {
        return faults;
    }
}
