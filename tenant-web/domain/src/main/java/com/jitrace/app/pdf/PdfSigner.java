package com.jitrace.app.pdf;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.GregorianCalendar;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.interactive.digitalsignature.PDSignature;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.cms.CMSAttributes;
import org.bouncycastle.asn1.ess.ESSCertIDv2;
import org.bouncycastle.asn1.ess.SigningCertificateV2;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.bc.BcX509v3CertificateBuilder;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.CMSProcessableByteArray;
import org.bouncycastle.cms.CMSSignedDataGenerator;
import org.bouncycastle.cms.DefaultSignedAttributeTableGenerator;
import org.bouncycastle.cms.SignerInfoGeneratorBuilder;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcContentSignerBuilder;
import org.bouncycastle.operator.bc.BcDigestCalculatorProvider;

/**
 * Signs a PDF as PAdES B-B (ETSI EN 319 142-1) with ECDSA on P-256, because PDF readers do not know Ed25519. The same name and seed give the same
 * self-signed certificate (RFC 6979), so a reader has to trust it only once.
 */
public final class PdfSigner {
    private static final ECNamedDomainParameters CURVE = ECNamedDomainParameters.lookup(SECObjectIdentifiers.secp256r1);
    /** "No end", by RFC 5280, 4.1.2.5. */
    private static final Instant NO_END = Instant.parse("9999-12-31T23:59:59Z");

    private final String name;
    private final BigInteger secret;

    /** @param seed 32 secret bytes that serve nothing else */
    public PdfSigner(String name, byte[] seed) {
        this.name = name;
        this.secret = new BigInteger(1, seed)
                .mod(CURVE.getN().subtract(BigInteger.ONE))
                .add(BigInteger.ONE);
    }

    public byte[] sign(byte[] pdf, Instant at) {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            PDSignature signature = new PDSignature();
            signature.setFilter(PDSignature.FILTER_ADOBE_PPKLITE);
            signature.setSubFilter(PDSignature.SUBFILTER_ETSI_CADES_DETACHED);
            signature.setName(name);
            signature.setSignDate(GregorianCalendar.from(at.atZone(ZoneOffset.UTC)));
            document.addSignature(signature, content -> cms(content.readAllBytes()));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            document.saveIncremental(out);
            return out.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] cms(byte[] content) throws IOException {
        try {
            X509CertificateHolder certificate = certificate();
            SigningCertificateV2 bound =
                    new SigningCertificateV2(new ESSCertIDv2(DigestUtils.sha256(certificate.getEncoded())));
            CMSSignedDataGenerator cms = new CMSSignedDataGenerator();
            cms.addCertificate(certificate);
            cms.addSignerInfoGenerator(new SignerInfoGeneratorBuilder(new BcDigestCalculatorProvider())
                    .setSignedAttributeGenerator(parameters -> new DefaultSignedAttributeTableGenerator()
                            .getAttributes(parameters)
                            .remove(CMSAttributes.signingTime)
                            .add(PKCSObjectIdentifiers.id_aa_signingCertificateV2, bound))
                    .build(signer(), certificate));
            return cms.generate(new CMSProcessableByteArray(content)).getEncoded("DER");
        } catch (CMSException | OperatorCreationException e) {
            throw new IOException("the PDF could not be signed", e);
        }
    }

    private X509CertificateHolder certificate() throws IOException, OperatorCreationException {
        X500Name subject = new X500NameBuilder()
                .addRDN(BCStyle.CN, new DERUTF8String(name))
                .build();
        return new BcX509v3CertificateBuilder(
                        subject,
                        BigInteger.ONE,
                        Date.from(Instant.EPOCH),
                        Date.from(NO_END),
                        subject,
                        new ECPublicKeyParameters(CURVE.getG().multiply(secret), CURVE))
                .addExtension(
                        Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature | KeyUsage.nonRepudiation))
                .build(signer());
    }

    private ContentSigner signer() throws OperatorCreationException {
        return new BcContentSignerBuilder(
                new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256),
                new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256)) {
            @Override
            protected Signer createSigner(AlgorithmIdentifier signature, AlgorithmIdentifier digest) {
                return new DSADigestSigner(
                        new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
            }
        }.build(new ECPrivateKeyParameters(secret, CURVE));
    }
}
