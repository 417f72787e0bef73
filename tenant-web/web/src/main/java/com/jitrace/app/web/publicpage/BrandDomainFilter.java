package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.resolver.DigitalLinkResolver;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.HiddenCodeUrl;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.governance.branddomain.ServedDomainCache;
import com.jitrace.app.governance.branddomain.ServedDomainCache.ServedDomain;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import com.jitrace.app.web.security.HttpRefusal;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.SecurityFilter;
import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides what is answered under a brand's own domain: the pages of its own codes and what they load. The brand can point its name elsewhere at any
 * time, so nothing with a session or a key lives there, and no form but that for its own hidden codes. {@link SecurityFilter} refuses the host of each request that is not admitted here.
 */
public class BrandDomainFilter implements Filter {
    private static final Logger LOG = Logger.getLogger(BrandDomainFilter.class.getName());
    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");
    private static final Pattern SERVED = Pattern.compile(
            "/|/verify|/proof/words|/chain/(genesis|succession|checkpoint)|/(01|c|h|label|media|static|packs|legal)/.*");
    private static final Pattern AT_PLATFORM =
            Pattern.compile("/(m|report|voucher|passport|trust)/.*|/\\.well-known/gs1resolver");
    private static final Pattern BEFORE_CODE = Pattern.compile("^/(report|voucher|passport)");
    private static final Pattern NEVER_A_LINK = Pattern.compile("/(console|api|epcis|chain)/");
    private static final Pattern PRODUCT = Pattern.compile("/(?:01|label)/([^/]+)");
    private static final Pattern MEDIA = Pattern.compile("/media/([0-9A-Z]{5})/");
    private static final Pattern PORT = Pattern.compile("\\.?(:[0-9]*)?$");
    private static final HttpRefusal OTHER_BRAND = HttpRefusal.of(new Problem(
            404,
            "OTHER_BRAND",
            "Not a code of this brand",
            "This address answers only for the codes of its own brand."));

    private final ServedDomainCache servedDomainCache;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final DigitalLinkResolver digitalLinkResolver;
    private final BaseUrl platform;
    private final ThirdPartyCodeLookup thirdPartyCodeLookup;

    @Inject
    public BrandDomainFilter(
            ServedDomainCache servedDomainCache,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            DigitalLinkResolver digitalLinkResolver,
            BaseUrl platform,
            ThirdPartyCodeLookup thirdPartyCodeLookup) {
        this.thirdPartyCodeLookup = thirdPartyCodeLookup;
        this.servedDomainCache = servedDomainCache;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.digitalLinkResolver = digitalLinkResolver;
        this.platform = platform;
    }

    /** Empty under the platform's own name. */
    static Optional<ServedDomain> domainOf(HttpServletRequest request) {
        return Optional.ofNullable((ServedDomain) request.getAttribute(SecurityFilter.BRAND_DOMAIN));
    }

    static String withoutPort(String host) {
        return PORT.matcher(host).replaceFirst("");
    }

    @Override
    public void doFilter(ServletRequest raw, ServletResponse rawResponse, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) raw;
        HttpServletResponse response = (HttpServletResponse) rawResponse;
        String path = request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), "");
        Optional<String> elsewhere = Optional.ofNullable(request.getHeader("Host"))
                .filter(host -> (READS.contains(request.getMethod()) || path.startsWith(HiddenCodeUrl.PATH))
                        && (isPublic(path) || !NEVER_A_LINK.matcher(path).lookingAt()))
                .flatMap(host -> servedDomainCache.find(withoutPort(host)))
                .flatMap(domain -> ofVendor(request, path, domain)
                        .or(() -> isPublic(path)
                                ? admit(request, path, domain).map(there -> platform + there)
                                : Optional.empty()));
        if (elsewhere.isPresent()) {
            response.setStatus(HttpServletResponse.SC_FOUND);
            response.setHeader("Location", elsewhere.get());
        } else {
            chain.doFilter(request, response);
        }
    }

    private Optional<String> ofVendor(HttpServletRequest request, String path, ServedDomain domain) {
        try {
            return isPublic(path) && !path.startsWith("/c/")
                    ? Optional.empty()
                    : thirdPartyCodeLookup.redirect(domain, request.getRequestURI(), request.getQueryString());
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "the serials under " + domain.name() + " could not be read", e);
            request.setAttribute(SecurityFilter.BRAND_DOMAIN, domain);
            request.setAttribute(SecurityFilter.REFUSED, HttpRefusal.of(Problem.of(503)));
            return Optional.empty();
        }
    }

    private static boolean isPublic(String path) {
        return path.isEmpty()
                || SERVED.matcher(path).matches()
                || AT_PLATFORM.matcher(path).matches()
                || path.equals(ServedDomainCache.TEST_PATH);
    }

    /** Returns the path at the platform if the request belongs there. */
    private Optional<String> admit(HttpServletRequest request, String path, ServedDomain domain) {
        request.setAttribute(SecurityFilter.BRAND_DOMAIN, domain);
        try {
            if (path.equals(ServedDomainCache.TEST_PATH)) {
                servedDomainCache.noteReached(domain);
                return Optional.of("/console/domain.xhtml");
            } else if (brandsNamed(request, path).anyMatch(brand -> !brand.equals(domain.brand()))) {
                request.setAttribute(SecurityFilter.REFUSED, OTHER_BRAND);
            } else if (AT_PLATFORM.matcher(path).matches()) {
                return Optional.of(request.getRequestURI()
                        + (request.getQueryString() == null ? "" : "?" + request.getQueryString()));
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "a request under " + domain.name() + " could not be examined", e);
            request.setAttribute(SecurityFilter.REFUSED, HttpRefusal.of(Problem.of(503)));
        }
        return Optional.empty();
    }

    /** A verdict goes by its code, whose brand is cached. Only links and labels go by the GTIN, whose brand costs queries. */
    private Stream<OrganisationId> brandsNamed(HttpServletRequest request, String path) {
        Matcher media = MEDIA.matcher(path);
        if (media.lookingAt()) {
            return codeBatchIssuerRepository.owner(new BatchRef(media.group(1))).stream();
        }
        if (path.startsWith(HiddenCodeUrl.PATH)) {
            return ScannedLabelText.code(path).flatMap(code -> codeBatchIssuerRepository.owner(code.ref())).stream();
        }
        Optional<OrganisationId> ofCode = ItemPageAddress.ofPath(
                        BEFORE_CODE.matcher(request.getRequestURI()).replaceFirst(""))
                .flatMap(address -> Code.read(address.serial()).or(() -> ScannedLabelText.code(address.serial())))
                .flatMap(code -> codeBatchIssuerRepository.owner(code.ref()));
        Matcher product = PRODUCT.matcher(path);
        if (!product.find() || (ofCode.isPresent() && !asksForLinks(request))) {
            return ofCode.stream();
        }
        return Stream.concat(
                ofCode.stream(),
                Gtin.read(product.group(1)).map(Gtin::value).flatMap(digitalLinkResolver::brandOf).stream());
    }

    private static boolean asksForLinks(HttpServletRequest request) {
        return request.getParameter("linkType") != null
                || Objects.requireNonNullElse(request.getHeader("Accept"), "").contains(DigitalLinkResponses.LINKSET);
    }
}
