package io.claudeflow.swarm.compat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;

/** Reads the messages and services of a proto file. They determine the types that protoc generates, and the bytes on the wire. */
final class GrpcProtocols {
    private GrpcProtocols() {}

    static void read(FileDescriptorProto file, Surface surface) {
        var owner = "grpc " + file.getPackage();
        surface.element(owner).has("the Java package " + file.getOptions().getJavaPackage());
        file.getMessageTypeList().forEach(message -> message(owner, message, surface));
        file.getEnumTypeList().forEach(type -> enumeration(owner, type, surface));
        for (var service : file.getServiceList()) {
            for (var method : service.getMethodList()) {
                surface.element(owner + "." + service.getName() + "#" + method.getName())
                        .has("the request " + (method.getClientStreaming() ? "stream " : "") + method.getInputType())
                        .has("the answer " + (method.getServerStreaming() ? "stream " : "") + method.getOutputType());
            }
        }
    }

    private static void message(String owner, DescriptorProto message, Surface surface) {
        var name = owner + "." + message.getName();
        surface.element(name);
        for (var field : message.getFieldList()) {
            var element = surface.element(name + "#" + field.getName())
                    .has("the number " + field.getNumber())
                    .has("the type "
                            + (field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED ? "repeated " : "")
                            + (field.hasTypeName() ? field.getTypeName() : field.getType().name()));
            if (field.hasOneofIndex()) {
                element.has("presence");
                if (!field.getProto3Optional()) {
                    element.needs("to be alone in " + message.getOneofDecl(field.getOneofIndex()).getName());
                }
            }
        }
        message.getNestedTypeList().forEach(nested -> message(name, nested, surface));
        message.getEnumTypeList().forEach(type -> enumeration(name, type, surface));
    }

    private static void enumeration(String owner, EnumDescriptorProto type, Surface surface) {
        for (var value : type.getValueList()) {
            surface.element(owner + "." + type.getName() + "#" + value.getName())
                    .has("the number " + value.getNumber());
        }
    }
}
