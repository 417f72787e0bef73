package com.jitrace.app.web.epcis;

import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.epcis.format.LimitedEpcisDocumentStream;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;

/** Agrees on the version of EPCIS, and hands a request to its route. The use cases check the caller's role. */
@WebServlet("/epcis/*")
public class EpcisServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final String VERSION = "2.0.0";

    private final transient EpcisEndpoints routes = new EpcisEndpoints();

    @Inject
    private transient EpcisCaptureEndpoints epcisCaptureEndpoints;

    @Inject
    private transient EpcisQueryEndpoints epcisQueryEndpoints;

    @Inject
    private transient UnitOfWork unitOfWork;

    @Override
    public void init() {
        epcisCaptureEndpoints.addTo(routes);
        epcisQueryEndpoints.addTo(routes);
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        EpcisCall call = new EpcisCall(request, response, unitOfWork.now());
        try {
            SignedInUser unused = unitOfWork.user();
            agreeOnVersion(call);
            if (call.header("Upgrade").equalsIgnoreCase("websocket")) {
                throw new EpcisException(
                        EpcisException.Kind.SUBSCRIPTION, "WebSockets are not served. Subscribe with a webhook.");
            }
            routes.answer(call);
        } catch (EpcisException problem) {
            call.refuse(problem);
        }
    }

    private static void agreeOnVersion(EpcisCall call) {
        boolean captures = call.path().equals(List.of("capture"));
        HttpServletResponse response = call.response();
        response.setIntHeader("GS1-EPCIS-Capture-Limit", LimitedEpcisDocumentStream.EVENTS_MAX);
        response.setIntHeader("GS1-EPCIS-Capture-File-Size-Limit", LimitedEpcisDocumentStream.DOCUMENT_BYTES_MAX);
        response.setHeader("GS1-Capture-Error-Behaviour", "all");
        for (String standard : List.of("GS1-EPCIS", "GS1-CBV")) {
            response.setHeader(standard + "-Version", VERSION);
            response.setHeader(standard + "-Min", captures ? "1.2.0" : VERSION);
            response.setHeader(standard + "-Max", VERSION);
            String older = captures ? "|1\\.2.*" : "";
            if (!call.header(standard + "-Version").matches("|2(\\.0.*)?" + older)
                    || !call.header(standard + "-Min").matches("|1(\\..*)?|2(\\.0.*)?")
                    || !call.header(standard + "-Max").matches("|[2-9].*" + older)) {
                throw new EpcisException(
                        EpcisException.Kind.NOT_ACCEPTABLE, "Version 2.0 is served, and 1.2 for the capture of XML.");
            }
        }
    }
}
