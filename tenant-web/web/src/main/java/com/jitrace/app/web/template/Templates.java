package com.jitrace.app.web.template;

import com.jitrace.app.sync.chainstatus.PublicChainFacts;
import com.jitrace.chain.adapter.http.ChainHttpApi;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Answers with an HTML template. Values are escaped for the place where they stand. */
@ApplicationScoped
public class Templates {
    private static final int USUAL_PAGE_CHARACTERS = 24_000;

    private final TemplateEngine engine = TemplateEngine.createPrecompiled(ContentType.Html);
    private final Map<String, PageGzip> gzipByStyles = new ConcurrentHashMap<>();
    private final TemplateFragmentCache fragments = new TemplateFragmentCache(engine);
    private final StaticFiles files;
    private final PublicChainFacts chain;
    private final LegalLinks legal;
    private final PageLegalRequirements pageLegalRequirements;
    private final ChainHttpApi reads;

    @Inject
    Templates(
            StaticFiles files,
            PublicChainFacts chain,
            LegalLinks legal,
            PageLegalRequirements pageLegalRequirements,
            ChainHttpApi reads) {
        this.reads = reads;
        this.pageLegalRequirements = pageLegalRequirements;
        this.legal = legal;
        this.files = files;
        this.chain = chain;
    }

    /** @param values the template's parameters; it may also declare {@link TemplateContext} as {@code parts} and {@link LegalLinks} as {@code legal} */
    public void answer(
            String template, Map<String, Object> values, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        Map<String, Object> parameters = new HashMap<>(values);
        TemplateContext parts =
                new TemplateContext(request, files, chain, pageLegalRequirements, reads.isClosed(), fragments);
        parameters.put("parts", parts);
        parameters.put("legal", legal);
        StringOutput html = new StringOutput(USUAL_PAGE_CHARACTERS);
        engine.render(template, parameters, html);
        Optional<byte[]> compressed = PageGzip.isAcceptedBy(request.getHeader("Accept-Encoding"))
                ? gzipByStyles.computeIfAbsent(parts.styles(), PageGzip::new).compress(html.toString())
                : Optional.empty();
        compressed.ifPresent(any -> response.setHeader("Content-Encoding", "gzip"));
        byte[] bytes = compressed.orElseGet(() -> html.toString().getBytes(StandardCharsets.UTF_8));
        response.setContentType("text/html;charset=UTF-8");
        response.setContentLength(bytes.length);
        response.getOutputStream().write(bytes);
    }
}
