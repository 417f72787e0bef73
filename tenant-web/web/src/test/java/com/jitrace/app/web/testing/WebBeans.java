package com.jitrace.app.web.testing;

import com.jitrace.app.web.chain.ChainServlet;
import com.jitrace.app.web.epcis.EpcisCaptureEndpoints;
import com.jitrace.app.web.epcis.EpcisQueryEndpoints;
import com.jitrace.app.web.epcis.EpcisServlet;
import com.jitrace.app.web.monitoring.PublicDeadlineFilter;
import com.jitrace.app.web.publicpage.BrandDomainFilter;
import com.jitrace.app.web.publicpage.DigitalLinkResponses;
import com.jitrace.app.web.publicpage.DomainVerificationFileFilter;
import com.jitrace.app.web.publicpage.ElectronicLabelServlet;
import com.jitrace.app.web.publicpage.Gs1ResolverDescriptionServlet;
import com.jitrace.app.web.publicpage.HiddenCodeServlet;
import com.jitrace.app.web.publicpage.ItemServlet;
import com.jitrace.app.web.publicpage.MediaServlet;
import com.jitrace.app.web.publicpage.PassportLinks;
import com.jitrace.app.web.publicpage.PassportServlet;
import com.jitrace.app.web.publicpage.SecretLinkFilter;
import com.jitrace.app.web.publicpage.SupplierClaimServlet;
import com.jitrace.app.web.publicpage.SupplierSheetServlet;
import com.jitrace.app.web.publicpage.ThirdPartyCodeLookup;
import com.jitrace.app.web.publicpage.VerdictJsonAnswers;
import com.jitrace.app.web.publicpage.script.LanguageFileServlet;
import com.jitrace.app.web.publicpage.trust.LegalServlet;
import com.jitrace.app.web.rest.OpenApiServlet;
import com.jitrace.app.web.rest.RestApplication;
import com.jitrace.app.web.sdk.SdkServlet;
import com.jitrace.app.web.security.IdempotencyFilter;
import com.jitrace.app.web.security.SecurityFilter;
import com.jitrace.app.web.security.SupportAccessFilter;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.CodeGuessLimiter;
import com.jitrace.app.web.security.address.HiddenCodeLimiter;
import com.jitrace.app.web.security.signin.CallerAuthentication;
import com.jitrace.app.web.security.signin.ReadModelCatchUpFilter;
import com.jitrace.app.web.template.LegalLinks;
import com.jitrace.app.web.template.PageLegalRequirements;
import com.jitrace.app.web.template.StaticFiles;
import com.jitrace.app.web.template.Templates;
import com.jitrace.rules.CompiledClasses;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.servlet.Servlet;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.ext.Provider;
import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Adds the web's beans to those of the domain, except those that need Faces; Weld finds it as a service. */
public final class WebBeans implements Extension {
    private static final String WEB = "com.jitrace.app.web.";

    /** Servlets that are served at the addresses of their annotation. */
    static final List<Class<? extends Servlet>> SERVLETS = List.of(
            EpcisServlet.class,
            ItemServlet.class,
            ElectronicLabelServlet.class,
            HiddenCodeServlet.class,
            LanguageFileServlet.class,
            PassportServlet.class,
            SupplierSheetServlet.class,
            SupplierClaimServlet.class,
            LegalServlet.class,
            MediaServlet.class,
            Gs1ResolverDescriptionServlet.class,
            ChainServlet.class,
            OpenApiServlet.class,
            SdkServlet.class);

    private static final List<Class<?>> PUBLIC = List.of(
            ContainerServices.class,
            BikePack.class,
            AnonymousRateLimits.class,
            CallerAuthentication.class,
            CodeGuessLimiter.class,
            SecretLinkFilter.class,
            HiddenCodeLimiter.class,
            IdempotencyFilter.class,
            ReadModelCatchUpFilter.class,
            PublicDeadlineFilter.class,
            DigitalLinkResponses.class,
            PassportLinks.class,
            ThirdPartyCodeLookup.class,
            LegalLinks.class,
            PageLegalRequirements.class,
            BrandDomainFilter.class,
            DomainVerificationFileFilter.class,
            SupportAccessFilter.class,
            SecurityFilter.class,
            StaticFiles.class,
            Templates.class,
            VerdictJsonAnswers.class);

    private static final List<String> PACKAGE_PRIVATE = List.of(
            "publicpage.ProofOfWorkGuard",
            "publicpage.HiddenCodeCookies",
            "publicpage.PageCookies",
            "publicpage.HiddenCodeForm",
            "publicpage.ItemPageBuilder",
            "security.SecurityFilter$Settled");

    /** The beans of the console's lists whose exports are imported again. An export needs no Faces. */
    private static final List<String> OF_LISTS = List.of(
            "console.catalogue.BrandTranslationsBean",
            "console.form.SaveResultMessages",
            "console.goods.LotsPage",
            "console.insight.PartyPlaceAndTimeWording",
            "console.insight.ProductList",
            "console.layout.PageAddress",
            "console.layout.ConsolePageContext",
            "console.partner.PartnerTreePage",
            "console.site.SiteList",
            "security.signin.PasskeySignIn",
            "security.signin.SignInFlow",
            "template.LanguageList");

    /** Beans of the console that tests call without Faces, or with {@link TestFacesMessages}. */
    private static final List<String> OF_PAGES = List.of(
            "console.file.FileImportStateReader",
            "console.file.LargeImportCheckJob",
            "console.goods.MovementResultMessages",
            "console.goods.RecordedGoodsWording",
            "console.layout.ApprovalWording",
            "console.layout.PostRecordingWarnings",
            "console.layout.SubmissionList",
            "console.manufacturer.PartFilesBean",
            "console.quality.ComplaintTodoSource",
            "console.quality.RecallsPage");

    void add(@Observes BeforeBeanDiscovery discovery) {
        Stream.of(
                        PUBLIC.stream(),
                        SERVLETS.stream(),
                        Stream.of(EpcisCaptureEndpoints.class, EpcisQueryEndpoints.class),
                        PACKAGE_PRIVATE.stream().map(WebBeans::load),
                        OF_LISTS.stream().map(WebBeans::load),
                        OF_PAGES.stream().map(WebBeans::load),
                        resourcesAndProviders().stream(),
                        classesOf("rest").filter(WebBeans::hasScope))
                .<Class<?>>flatMap(some -> some)
                .distinct()
                .forEach(type -> discovery.addAnnotatedType(type, type.getName()));
    }

    /** Found by their annotations, as a server finds them for {@link RestApplication}. */
    public static List<Class<?>> resourcesAndProviders() {
        return Stream.concat(classesOf("rest"), classesOf("security"))
                .filter(type -> type.isAnnotationPresent(Path.class) || type.isAnnotationPresent(Provider.class))
                .toList();
    }

    private static boolean hasScope(Class<?> type) {
        return Stream.of(type.getAnnotations())
                .anyMatch(one -> one.annotationType().getPackageName().equals("jakarta.enterprise.context"));
    }

    private static Stream<Class<?>> classesOf(String room) {
        File folder = TestSite.MODULE
                .resolve(CompiledClasses.FOLDER)
                .resolve((WEB + room).replace('.', '/'))
                .toFile();
        return Stream.of(Objects.requireNonNull(folder.list(), folder.toString()))
                // only the build uses this package; the WAR does not have it
                .filter(name -> !(room + "." + name).equals("rest.description"))
                .sorted()
                .flatMap(name -> name.matches("\\w+\\.class")
                        ? Stream.<Class<?>>of(load(room + "." + name.replace(".class", "")))
                        : name.contains(".") ? Stream.<Class<?>>empty() : classesOf(room + "." + name));
    }

    private static Class<?> load(String name) {

        try {
            return Class.forName(WEB + name, false, WebBeans.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(name, e);
        }
    }
}
