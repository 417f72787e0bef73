package com.jitrace.app.web.publicpage;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.governance.branddomain.ServedDomainCache;
import com.jitrace.app.governance.filing.DomainVerificationFile;
import com.jitrace.app.governance.filing.IcpFilingService;
import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * Serves the verification files of the domain that was asked, always as plain text. It comes before {@link BrandDomainFilter}, which would take
 * the address for a link on an earlier vendor's label.
 */
public class DomainVerificationFileFilter implements Filter {
    private static final Set<String> READS = Set.of("GET", "HEAD");

    private final IcpFilingService icpFilingService;
    private final ServedDomainCache servedDomainCache;
    private final BaseUrl platform;

    @Inject
    public DomainVerificationFileFilter(
            IcpFilingService icpFilingService, ServedDomainCache servedDomainCache, BaseUrl platform) {
        this.icpFilingService = icpFilingService;
        this.servedDomainCache = servedDomainCache;
        this.platform = platform;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse rawResponse, FilterChain chain)
            throws IOException, ServletException {
        Optional<DomainVerificationFile> file = fileFor((HttpServletRequest) request);
        if (file.isEmpty()) {
            chain.doFilter(request, rawResponse);
            return;
        }
        byte[] content = file.get().content().getBytes(StandardCharsets.US_ASCII);
        HttpServletResponse response = (HttpServletResponse) rawResponse;
        response.setContentType("text/plain;charset=UTF-8");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; sandbox");
        response.setHeader("Cache-Control", "no-store");
        response.setContentLength(content.length);
        response.getOutputStream().write(content);
    }

    private Optional<DomainVerificationFile> fileFor(HttpServletRequest request) {
        String path = request.getRequestURI();
        if (!READS.contains(request.getMethod()) || !DomainVerificationFile.isName(path.substring(1))) {
            return Optional.empty();
        }
        return Optional.ofNullable(request.getHeader("Host"))
                .map(BrandDomainFilter::withoutPort)
                .flatMap(host -> host.equalsIgnoreCase(platform.host())
                        ? Optional.of(IcpFilingService.PLATFORM)
                        : servedDomainCache.find(host).map(ServedDomainCache.ServedDomain::name))
                .flatMap(domain -> icpFilingService.file(domain, path.substring(1)));
    }
}
