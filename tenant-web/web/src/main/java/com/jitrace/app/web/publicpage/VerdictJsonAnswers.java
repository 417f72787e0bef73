package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.availability.ScanVerdictService;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictJson;
import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.web.rest.GuessProofOfWork;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.security.address.GeolocationSources;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.Optional;
import org.hibernate.JDBCException;

/**
 * Answers a program with a verdict and its proof, at the REST resource and at a label's own address. The label's address is not forwarded to the
 * resource, because JAX-RS takes about as long as the verdict.
 */
@Dependent
public class VerdictJsonAnswers {
    private final ScanVerdictService scanVerdictService;
    private final VerdictProofBuilder verdictProofBuilder;
    private final GuessProofOfWork guessProofOfWork;
    private final PassportLinks passportLinks;

    @Inject
    VerdictJsonAnswers(
            ScanVerdictService scanVerdictService,
            VerdictProofBuilder verdictProofBuilder,
            GuessProofOfWork guessProofOfWork,
            PassportLinks passportLinks) {
        this.scanVerdictService = scanVerdictService;
        this.verdictProofBuilder = verdictProofBuilder;
        this.guessProofOfWork = guessProofOfWork;
        this.passportLinks = passportLinks;
    }

    /** Counts the check. It throws a {@link WebApplicationException} if the client has asked for too many unknown codes. */
    public String json(HttpServletRequest request, Optional<String> gtin, String serial, VerdictQuery query) {
        return text(check(request, gtin, serial, query), query);
    }

    /** At a label's address, the verdict also has the members of the item's passport. */
    void answer(HttpServletRequest request, HttpServletResponse response, ItemPageAddress address) throws IOException {
        try {
            VerdictQuery query = VerdictQuery.of(request::getParameter);
            ProvableVerdict answer =
                    check(request, address.gtin().flatMap(VerdictQuery::namedGtin), address.serial(), query);
            String json = text(answer, query);
            DigitalLinkResponses.body(
                    response,
                    MediaType.APPLICATION_JSON,
                    passportOf(answer.verdict(), request)
                            .map(passport -> merged(passport, json))
                            .orElse(json));
        } catch (WebApplicationException refused) {
            Response problem = refused.getResponse();
            response.setStatus(problem.getStatus());
            problem.getStringHeaders().forEach((name, values) -> response.setHeader(name, values.getFirst()));
            DigitalLinkResponses.body(response, problem.getMediaType().toString(), (String) problem.getEntity());
        }
    }

    private ProvableVerdict check(
            HttpServletRequest request, Optional<String> gtin, String serial, VerdictQuery query) {
        CheckVisitorData visit = CheckVisitorData.of(request.getMethod(), ClientAddress.of(request), request::getHeader)
                .withGuess(GeolocationSources.guess(request));
        CheckVisitorData tapped = query.tap()
                .filter(tap -> request.getMethod().equals("GET"))
                .map(tap -> visit.withTap(scanVerdictService.redeemTap(serial, tap.data(), tap.mac(), visit)))
                .orElse(visit);
        ProvableVerdict answer = scanVerdictService.checkToProve(gtin, serial, query.location(), tapped);
        if (answer.verdict().state() == VerdictState.UNKNOWN
                && !answer.verdict().isGuessable()) {
            guessProofOfWork.unknownCode(serial);
        }
        return answer;
    }

    private String text(ProvableVerdict answer, VerdictQuery query) {
        return VerdictJson.text(answer.verdict(), verdictProofBuilder.prove(answer), query.language());
    }

    private Optional<JsonObject> passportOf(Verdict verdict, HttpServletRequest request) {
        try {
            return verdict.item().flatMap(passportLinks::findOfItem);
        } catch (JDBCException e) {
            request.getServletContext().log("a verdict is answered without its passport: " + e.getSQLException());
            return Optional.empty();
        }
    }

    private static String merged(JsonObject passport, String verdict) {
        JsonObjectBuilder both = JsonFactory.object();
        passport.forEach(both::add);
        JsonFactory.read(verdict).forEach(both::add);
        return both.build().toString();
    }
}
