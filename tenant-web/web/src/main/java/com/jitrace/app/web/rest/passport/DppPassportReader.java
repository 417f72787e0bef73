package com.jitrace.app.web.rest.passport;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.passport.format.DppJson;
import com.jitrace.app.passport.format.PassportFormatWriter;
import com.jitrace.app.passport.reading.PassportReadResult;
import com.jitrace.app.passport.reading.PublicPassportService;
import com.jitrace.app.passport.version.Passport;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.GuessProofOfWork;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.ServiceUnavailableException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads passports for the resources of EN 18222, and counts unknown codes as guesses. */
@Dependent
class DppPassportReader {
    static final String CONTENT = "As in EN 18223; the fields depend on the pack";
    static final String FORMS = "compressed (the default) or full, as in EN 18223, or a form of the pack";

    private final PassportFormatWriter passportFormatWriter;
    private final PublicPassportService publicPassportService;
    private final GuessProofOfWork guessProofOfWork;
    private final BaseUrl base;

    @Inject
    DppPassportReader(
            PublicPassportService publicPassportService,
            GuessProofOfWork guessProofOfWork,
            BaseUrl base,
            PassportFormatWriter passportFormatWriter) {
        this.passportFormatWriter = passportFormatWriter;
        this.publicPassportService = publicPassportService;
        this.guessProofOfWork = guessProofOfWork;
        this.base = base;
    }

    Response answer(DppQuery query, @Nullable String representation) {
        return answer(required(query).passport(), representation);
    }

    Response answer(Passport passport, @Nullable String representation) {
        String form = Objects.requireNonNullElse(representation, "compressed");
        return Response.ok(
                        switch (form) {
                            case "compressed" -> new DppJson(passport, base).compressed();
                            case "full" -> new DppJson(passport, base).full();
                            default -> inFormOfPack(passport, form);
                        })
                .build();
    }

    private JsonObject inFormOfPack(Passport passport, String form) {
        List<String> known = passportFormatWriter.of(passport);
        if (!known.contains(form)) {
            throw RequestValidation.wrongForm(
                    "representation",
                    "one of "
                            + Stream.concat(Stream.of("compressed", "full"), known.stream())
                                    .collect(Collectors.joining(", ")));
        }
        return passportFormatWriter.write(passport, form).orElseThrow(ServiceUnavailableException::new);
    }

    DppJson required(DppQuery query) {
        return find(query.id(), query.time().orElse(PublicPassportService.NEWEST), query.key())
                .orElseThrow(RequestValidation::notFound);
    }

    Optional<DppJson> find(String identifier, long at, String key) {
        return switch (publicPassportService.read(identifier, at, key)) {
            case PassportReadResult.Shown shown -> Optional.of(new DppJson(shown.passport(), base));
            case PassportReadResult.NoPassport none -> Optional.empty();
            case PassportReadResult.UnknownCode unknown -> {
                guessProofOfWork.unknownCode(unknown.code());
                yield Optional.empty();
            }
            case PassportReadResult.KeyRefused refused ->
                throw new WebApplicationException(RestExceptionMapper.response(new Problem(
                        403,
                        "PASSPORT_KEY",
                        "Access key not accepted",
                        Texts.in(Language.ENGLISH).say("passport.key-refused"))));
        };
    }
}
