package com.jitrace.app.web.security;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Answers errors that the container handles; 404 for direct requests. */
public class ErrorPage extends HttpServlet {
    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getDispatcherType() != DispatcherType.ERROR) {
            ProblemWriter.answer(request, response, HttpRefusal.of(Problem.of(404)));
            return;
        }
        Object thrown = request.getAttribute(RequestDispatcher.ERROR_EXCEPTION);
        Object status = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE);
        if (thrown instanceof Throwable trouble) {
            ProblemWriter.answer(
                    request, response, ExceptionResponses.explain(trouble, request.getUserPrincipal() != null));
        } else {
            int code = status instanceof Integer number && number >= 400 ? number : 500;
            ProblemWriter.answer(request, response, HttpRefusal.of(Problem.of(code)));
        }
    }
}
