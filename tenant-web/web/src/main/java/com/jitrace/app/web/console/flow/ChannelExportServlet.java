package com.jitrace.app.web.console.flow;

import com.jitrace.app.channel.flow.ChannelExportService;
import com.jitrace.app.channel.flow.ChannelTableKind;
import com.jitrace.app.text.Language;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Serves a table of the page Channels as a CSV file. */
@WebServlet("/console/flows-export")
public class ChannelExportServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient ChannelExportService channelExportService;

    @Inject
    public ChannelExportServlet(ChannelExportService channelExportService) {
        this.channelExportService = channelExportService;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        UnaryOperator<String> parameter = name ->
                Optional.ofNullable(request.getParameter(name)).orElse("").strip();
        ChannelTableKind table = ChannelFilterParser.table(parameter);
        Language language = Language.named(parameter.apply("lang")).orElse(Language.ENGLISH);
        byte[] file = channelExportService
                .csv(table, ChannelFilterParser.filter(parameter), language)
                .getBytes(StandardCharsets.UTF_8);
        response.setContentType("text/csv;charset=UTF-8");
        response.setHeader("Content-Disposition", "attachment; filename=\"channels-" + table.id() + ".csv\"");
        response.setContentLength(file.length);
        response.getOutputStream().write(file);
    }
}
